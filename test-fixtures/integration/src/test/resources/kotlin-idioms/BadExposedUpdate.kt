// Expected: an error. Exposed's DSL writes the table, without a lease.
package post

import org.jetbrains.exposed.sql.update
import org.springframework.scheduling.annotation.Scheduled
import org.springframework.stereotype.Service
import org.springframework.transaction.annotation.Transactional

@Service class BadExposedUpdate {
    @Scheduled(fixedDelay = 60_000) @Transactional
    fun run() { ParcelRows.update({ ParcelRows.attempts greater 3 }) { it[attempts] = 0 } }
}
