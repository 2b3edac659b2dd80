package com.example.files

import dev.fencing.annotations.FencedJob
import java.util.concurrent.Executor
import org.springframework.scheduling.annotation.Async
import org.springframework.stereotype.Service
import org.springframework.transaction.annotation.Propagation
import org.springframework.transaction.annotation.Transactional

@Service
class Uploads(private val self: Uploads) {

    @Transactional
    fun purge(id: Long) = 0

    @Transactional
    fun expire() = emptyList<Long>()

    @Transactional(propagation = Propagation.NESTED)
    fun nested(id: Long) {}

    @Transactional(propagation = Propagation.REQUIRES_NEW)
    fun separate(id: Long) {
        self.purge(id)
    }

    @Transactional(readOnly = true)
    fun inspect(id: Long) {}

    @Transactional("archiveTransactionManager")
    fun archive(id: Long) {}

    @Async
    @Transactional
    fun later(id: Long) {}

    fun one(id: Long) {
        self.purge(id)
    }

    fun all(ids: List<Long>) = ids.forEach(::one)

    fun withoutProxy(ids: List<Long>) = ids.forEach(::purge)

    @Transactional
    fun allAtOnce(ids: List<Long>) = all(ids)

    @Transactional(propagation = Propagation.NOT_SUPPORTED)
    fun suspended(ids: List<Long>) = all(ids)
}

@Transactional
class Quotas {
    fun release(id: Long) {}

    fun getSize(id: Long) = 0L
}

@Service
class Cleaner(private val uploads: Uploads, private val quotas: Quotas, private val executor: Executor) {

    // expect: MergedTransactions
    @FencedJob(value = "a", ifTaken = FencedJob.IfTaken.WAIT, transactions = FencedJob.Transactions.ONE)
    fun aLoop(ids: List<Long>) {
        for (id in ids) {
            uploads.purge(id)
        }
    }

    // expect: MergedTransactions
    @FencedJob("a", transactions = FencedJob.Transactions.ONE)
    fun theConditionOfALoop() {
        while (uploads.purge(100) > 0) {}
    }

    // expect: MergedTransactions
    @FencedJob(value = "a", ifTaken = FencedJob.IfTaken.WAIT, transactions = FencedJob.Transactions.ONE)
    fun aSequence(ids: List<Long>) {
        ids.asSequence().map(uploads::purge).toList()
    }

    // expect: MergedTransactions
    @FencedJob(value = "a", ifTaken = FencedJob.IfTaken.WAIT, transactions = FencedJob.Transactions.ONE)
    fun inACallee(ids: List<Long>) = uploads.all(ids)

    // expect: MergedTransactions
    @FencedJob(value = "a", ifTaken = FencedJob.IfTaken.WAIT, transactions = FencedJob.Transactions.ONE)
    fun savepoints(ids: List<Long>) = ids.forEach(uploads::nested)

    // expect: MergedTransactions
    @FencedJob(value = "a", ifTaken = FencedJob.IfTaken.WAIT, transactions = FencedJob.Transactions.ONE)
    fun aTransactionalClass(ids: List<Long>) = ids.forEach { quotas.release(it) }

    // expect: none
    @FencedJob(value = "a", ifTaken = FencedJob.IfTaken.WAIT, transactions = FencedJob.Transactions.EACH)
    fun each(ids: List<Long>) = uploads.all(ids)

    // expect: none
    @FencedJob(value = "a", ifTaken = FencedJob.IfTaken.WAIT, transactions = FencedJob.Transactions.ONE)
    @Transactional
    fun oneTransactionAnyway(ids: List<Long>) = uploads.all(ids)

    // expect: none
    @FencedJob(value = "a", ifTaken = FencedJob.IfTaken.WAIT, transactions = FencedJob.Transactions.ONE)
    fun noneOfTheseIsMerged(ids: List<Long>) {
        for (id in ids) {
            with(uploads) {
                separate(id)
                inspect(id)
                archive(id)
                later(id)
            }
            quotas.getSize(id)
            executor.execute { uploads.purge(id) }
        }
        uploads.withoutProxy(ids)
        uploads.suspended(ids)
    }

    // expect: none
    @FencedJob(value = "a", ifTaken = FencedJob.IfTaken.WAIT, transactions = FencedJob.Transactions.ONE)
    fun noTransactionIsRepeated(ids: List<Long>, last: Long?) {
        uploads.allAtOnce(ids)
        last?.let(uploads::purge)
        uploads.expire().forEach(::println)
    }
}
