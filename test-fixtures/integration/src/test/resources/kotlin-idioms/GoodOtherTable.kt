// Expected: no finding. The table is not fenced.
package post

import org.springframework.jdbc.core.JdbcTemplate
import org.springframework.scheduling.annotation.Scheduled
import org.springframework.stereotype.Service

@Service class GoodOtherTable(private val jdbc: JdbcTemplate) {
    private val table = "note"
    private val purge by lazy { "DELETE FROM $table WHERE text = ''" }
    @Scheduled(fixedDelay = 60_000)
    fun run() { jdbc.update(purge) }
}
