// Expected: an error. Exposed's DAO writes the table, without a lease.
package post

import org.jetbrains.exposed.sql.transactions.transaction
import org.springframework.scheduling.annotation.Scheduled
import org.springframework.stereotype.Service

@Service class BadExposedEntity {
    @Scheduled(fixedDelay = 60_000)
    fun run() = transaction { ParcelRow.all().forEach { it.attempts += 1 } }
}
