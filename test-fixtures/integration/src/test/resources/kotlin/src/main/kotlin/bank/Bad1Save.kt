package bank

import dev.fencing.annotations.*
import org.springframework.jdbc.core.JdbcTemplate
import org.springframework.scheduling.annotation.Scheduled
import org.springframework.stereotype.Service
import org.springframework.transaction.annotation.Transactional

@Service class Bad1Save(val accounts: Accounts) {
    @Scheduled(cron = "-") fun run() { accounts.save(Account(2, 777)) } // expect: UnfencedWrite
}
