package bank

import dev.fencing.annotations.*
import org.springframework.jdbc.core.JdbcTemplate
import org.springframework.scheduling.annotation.Scheduled
import org.springframework.stereotype.Service
import org.springframework.transaction.annotation.Transactional

@Service class Bad7Thread(val accounts: Accounts) {
    @Scheduled(cron = "-") @FencedJob(value = "thread", transactions = FencedJob.Transactions.EACH)
    fun run() { java.util.concurrent.CompletableFuture.runAsync { accounts.save(Account(2, 777)) }.join() } // expect: UnfencedWrite
}
