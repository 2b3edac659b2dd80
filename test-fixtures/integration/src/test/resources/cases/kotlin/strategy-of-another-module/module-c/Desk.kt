package com.example.desk

import com.example.loans.Eligibility
import com.example.loans.Loan
import jakarta.persistence.EntityManager

private inline fun <reified T> EntityManager.find(id: Long): T = find(T::class.java, id)

class Desk(private val entities: EntityManager, private val rule: Eligibility) {
    // expect: none
    fun ask() = rule.applies(entities.find<Loan>(1))

    // expect: UnfencedWrite
    fun waive() = rule.waive(entities.find<Loan>(1))
}
