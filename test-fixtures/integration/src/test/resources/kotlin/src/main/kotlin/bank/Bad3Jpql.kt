package bank

import dev.fencing.annotations.*
import org.springframework.jdbc.core.JdbcTemplate
import org.springframework.scheduling.annotation.Scheduled
import org.springframework.stereotype.Service
import org.springframework.transaction.annotation.Transactional

@Service class Bad3Jpql(val accounts: Accounts) {
    @Scheduled(cron = "-") @Transactional fun run() { accounts.clear() } // expect: UnfencedWrite
}
