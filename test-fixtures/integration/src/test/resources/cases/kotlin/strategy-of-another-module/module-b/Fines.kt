package com.example.loans.batch

import com.example.loans.FineRule
import com.example.loans.Loan
import dev.fencing.runtime.spring.FencedJobs
import jakarta.persistence.EntityManager
import org.springframework.scheduling.annotation.Scheduled
import org.springframework.transaction.annotation.Transactional

open class Fines(private val jobs: FencedJobs, private val entities: EntityManager, private val rule: FineRule) {
    // expect: none
    @Scheduled(cron = "@daily")
    fun nightly() {
        jobs.runIfFree<Exception>("fines") { rule.assess(entities.find(Loan::class.java, 1L)) }
    }

    // expect: UnfencedWrite
    @Scheduled(cron = "@weekly")
    @Transactional
    open fun weekly() {
        entities.find(Loan::class.java, 2L)?.let(rule::assess)
    }
}
