package bank

import dev.fencing.annotations.*
import org.springframework.jdbc.core.JdbcTemplate
import org.springframework.scheduling.annotation.Scheduled
import org.springframework.stereotype.Service
import org.springframework.transaction.annotation.Transactional

@Service class Bad4Sql(val jdbc: JdbcTemplate) {
    @Scheduled(cron = "-") fun run() { jdbc.update("UPDATE account SET balance = balance + 1 WHERE id = 2") } // expect: UnfencedWrite
}
