package shop

import dev.fencing.runtime.JobTable
import org.springframework.jdbc.core.JdbcTemplate

class Counters(private val jdbc: JdbcTemplate) {

    // expect: EpochCounterReset
    fun restart() = jdbc.execute("ALTER SEQUENCE claim_numbers RESTART")

    // expect: none
    fun restartAnother() = jdbc.execute("ALTER SEQUENCE invoice_numbers RESTART")

    companion object {
        const val COUNTER = "claim_numbers"
        val JOBS: JobTable = JobTable.newBuilder("jobs").sharedCounter(COUNTER).build()
    }
}
