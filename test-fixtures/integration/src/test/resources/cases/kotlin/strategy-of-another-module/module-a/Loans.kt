package com.example.loans

import dev.fencing.annotations.Fence
import dev.fencing.annotations.FencedTable
import jakarta.persistence.Entity
import jakarta.persistence.Id

interface Eligibility {
    fun applies(loan: Loan?): Boolean

    fun waive(loan: Loan)
}

fun interface FineRule {
    fun assess(loan: Loan)

    // expect: none
    object Flat : FineRule {
        override fun assess(loan: Loan) = loan.charge()
    }
}

@Entity
@FencedTable(fence = Fence.TRANSACTION)
class Loan(@Id val id: Long? = null) {
    var fine = 0L
        private set

    fun charge(cents: Long = 50) {
        fine += cents
    }
}
