package com.example.billing

import dev.fencing.annotations.FencedJob
import dev.fencing.runtime.spring.FencedJobs
import dev.fencing.runtime.spring.FencedTransactions
import java.util.concurrent.Executor
import org.springframework.scheduling.annotation.Async
import org.springframework.stereotype.Component
import org.springframework.transaction.annotation.Propagation
import org.springframework.transaction.annotation.Transactional
import org.springframework.transaction.support.TransactionTemplate

@Component
class Invoices {
    @FencedJob("invoice-#{#id}", transactions = FencedJob.Transactions.ONE, ifTaken = FencedJob.IfTaken.SKIP)
    fun send(id: Long) {}

    @Async
    @FencedJob("digest", transactions = FencedJob.Transactions.ONE)
    fun digest() {}
}

@Component
class Starter(private val invoices: Invoices) {

    fun plain() = invoices.send(1)

    @Transactional(propagation = Propagation.NOT_SUPPORTED)
    fun suspending() = invoices.send(1)
}

@Component
class Billing(
    private val jobs: FencedJobs,
    private val transactions: FencedTransactions,
    private val template: TransactionTemplate,
    private val invoices: Invoices,
    private val starter: Starter,
    private val executor: Executor,
) {
    // expect: none
    fun outside() {
        jobs.runIfFree<Exception>("a") {}
        jobs.executeFencedIfFree<Exception>("b") { transactions.runInTransaction<Exception>(it) {} }
        invoices.send(1)
    }

    // expect: JobInTransaction
    @Transactional
    fun annotated() {
        jobs.runIfFree<Exception>("a") {}
    }

    // expect: JobInTransaction
    @Transactional(propagation = Propagation.REQUIRES_NEW)
    fun inALoop(ids: List<Long>) = ids.forEach(invoices::send)

    // expect: JobInTransaction
    @Transactional(readOnly = true)
    fun indirectly() = starter.plain()

    // expect: none
    @Transactional
    fun elsewhere() {
        starter.suspending()
        invoices.digest()
        executor.execute { invoices.send(1) }
    }

    // expect: JobInTransaction
    fun inTemplate() = template.executeWithoutResult { invoices.send(1) }

    // expect: JobInTransaction
    fun inCallback() {
        jobs.runIfFree<Exception>("a") { invoices.send(1) }
    }

    // expect: JobInTransaction
    @FencedJob("all", transactions = FencedJob.Transactions.ONE)
    fun inJob() = invoices.send(1)
}

@Transactional
class Service(private val jobs: FencedJobs) {

    // expect: JobInTransaction
    fun nightly() = begin()

    private fun begin() {
        jobs.executeFencedIfFree<Exception>("nightly") {}
    }

    // expect: none
    @Transactional(propagation = Propagation.NOT_SUPPORTED)
    fun weekly() = begin()
}
