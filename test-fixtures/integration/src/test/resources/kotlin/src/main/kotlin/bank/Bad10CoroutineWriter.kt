package bank

import dev.fencing.annotations.*
import org.springframework.jdbc.core.JdbcTemplate
import org.springframework.scheduling.annotation.Scheduled
import org.springframework.stereotype.Service
import org.springframework.transaction.annotation.Transactional

@Service class Bad10CoroutineWriter(val writer: GoodWriter) {
    @Scheduled(cron = "-") @FencedJob(value = "coroutine", transactions = FencedJob.Transactions.EACH)
    fun run() { kotlinx.coroutines.runBlocking(kotlinx.coroutines.Dispatchers.IO) { writer.run() } } // expect: UnfencedWrite
}
