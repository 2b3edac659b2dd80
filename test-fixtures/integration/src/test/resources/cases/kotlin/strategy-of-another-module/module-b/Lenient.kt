package com.example.rules

import com.example.loans.Eligibility
import com.example.loans.Loan

abstract class Lenient : Eligibility {
    override fun applies(loan: Loan?) = loan != null

    class Full : Lenient() {
        override fun waive(loan: Loan) = loan.charge(cents = -50)
    }

    fun preview() = Full().waive(Loan())
}
