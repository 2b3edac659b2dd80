package app

import dev.fencing.annotations.FencedJob
import ledger.Invoices
import ledger.reopen
import org.springframework.jdbc.core.JdbcTemplate
import org.springframework.scheduling.annotation.Scheduled
import org.springframework.stereotype.Service

@Service
class Reminders(private val invoices: Invoices, private val jdbc: JdbcTemplate) {
    @Scheduled(cron = "-") fun throughBothModules() = invoices.send(1) // expect: UnfencedWrite

    @Scheduled(cron = "-") fun inlined() { jdbc.reopen { 1 } } // expect: UnfencedWrite

    @Scheduled(cron = "-") @FencedJob("reopen", transactions = FencedJob.Transactions.ONE) fun inlinedInAJob() { jdbc.reopen { 1 } }
}
