// Expected: an error. The second branch chooses a fenced table, and the job has no lease.
package post

import org.springframework.scheduling.annotation.Scheduled
import org.springframework.stereotype.Service

@Service class BadChosenRepository(private val parcels: Parcels, private val notes: Notes) {
    var onlyNotes = false
    @Scheduled(fixedDelay = 60_000)
    fun run() { val repository = if (onlyNotes) notes else parcels; repository.deleteAll() }
}
