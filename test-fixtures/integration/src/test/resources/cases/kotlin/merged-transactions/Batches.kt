package com.example.files

import dev.fencing.annotations.FencedJob
import org.springframework.context.annotation.Bean
import org.springframework.context.annotation.Configuration
import org.springframework.stereotype.Service
import org.springframework.transaction.PlatformTransactionManager
import org.springframework.transaction.TransactionDefinition
import org.springframework.transaction.support.TransactionTemplate

@Service
class Batches(
    private val manager: PlatformTransactionManager,
    private val template: TransactionTemplate,
    private val audit: TransactionTemplate,
) {
    @Configuration
    class Templates {
        @Bean
        fun template(manager: PlatformTransactionManager) = TransactionTemplate(manager)

        @Bean
        fun audit(manager: PlatformTransactionManager) = TransactionTemplate(manager).apply {
            propagationBehavior = TransactionDefinition.PROPAGATION_REQUIRES_NEW
        }
    }

    private val reading = TransactionTemplate(manager).apply { isReadOnly = true }

    private fun inTransaction(work: () -> Unit) = template.executeWithoutResult { work() }

    private fun forEachPage(work: (Int) -> Unit) {
        for (page in 0..<10) work(page)
    }

    // expect: MergedTransactions
    @FencedJob("a", transactions = FencedJob.Transactions.ONE)
    fun anInjectedTemplate() {
        do {
            val more = template.execute { false }!!
        } while (more)
    }

    // expect: MergedTransactions
    @FencedJob(value = "a", ifTaken = FencedJob.IfTaken.WAIT, transactions = FencedJob.Transactions.ONE)
    fun aNewTemplate(ids: List<Long>) = ids.forEach { TransactionTemplate(manager).executeWithoutResult {} }

    // expect: MergedTransactions
    @FencedJob("a", transactions = FencedJob.Transactions.ONE)
    fun helpersForTheLoopAndTheTransaction() = forEachPage { inTransaction {} }

    // expect: none
    @FencedJob(value = "a", ifTaken = FencedJob.IfTaken.WAIT, transactions = FencedJob.Transactions.ONE)
    fun templatesThatDoNotJoinOrOnlyRead(ids: List<Long>) {
        val local = TransactionTemplate(manager).also { it.setPropagationBehaviorName("PROPAGATION_REQUIRES_NEW") }
        for (id in ids) {
            audit.executeWithoutResult { inTransaction {} }
            local.executeWithoutResult {}
            reading.execute { id }
        }
    }

    // expect: none
    @FencedJob(value = "a", ifTaken = FencedJob.IfTaken.WAIT, transactions = FencedJob.Transactions.ONE)
    fun theLoopIsInOneTransactionAnyway(ids: List<Long>) {
        template.executeWithoutResult { ids.forEach { inTransaction {} } }
        inTransaction { ids.forEach { inTransaction {} } }
    }
}
