package bank

import dev.fencing.annotations.*
import org.springframework.jdbc.core.JdbcTemplate
import org.springframework.scheduling.annotation.Scheduled
import org.springframework.stereotype.Service
import org.springframework.transaction.annotation.Transactional

@Service class Bad9NoLeaseWriter(val writer: GoodWriter) {
    @Scheduled(cron = "-") fun run() { writer.run() } // expect: UnfencedWrite
}
