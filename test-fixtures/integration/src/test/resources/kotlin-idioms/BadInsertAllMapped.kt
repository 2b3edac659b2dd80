// Expected: an error. No lease.
package post

import org.springframework.data.jdbc.core.JdbcAggregateTemplate
import org.springframework.scheduling.annotation.Scheduled
import org.springframework.stereotype.Service

@Service class BadInsertAllMapped(private val template: JdbcAggregateTemplate) {
    @Scheduled(fixedDelay = 60_000)
    fun run() { val fresh: List<Voucher> = (1..9).map { Voucher(code = "v$it") }; template.insertAll(fresh) }
}
