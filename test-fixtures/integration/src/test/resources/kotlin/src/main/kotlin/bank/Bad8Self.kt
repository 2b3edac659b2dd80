package bank

import dev.fencing.annotations.*
import org.springframework.jdbc.core.JdbcTemplate
import org.springframework.scheduling.annotation.Scheduled
import org.springframework.stereotype.Service
import org.springframework.transaction.annotation.Transactional

@Service class Bad8Self(val accounts: Accounts) {
    @Scheduled(cron = "-") fun run() { job() } // expect: UnfencedWrite
    @FencedJob(value = "self", transactions = FencedJob.Transactions.EACH) fun job() { accounts.save(Account(2, 777)) }
}
