// Expected: an error. One of the repositories belongs to a fenced table, and the job has no lease.
package post

import org.springframework.scheduling.annotation.Scheduled
import org.springframework.stereotype.Service

@Service class BadRepositoryList(private val parcels: Parcels, private val notes: Notes) {
    @Scheduled(fixedDelay = 60_000)
    fun run() = listOf(notes, parcels).forEach { it.deleteAllInBatch() }
}
