// Expected: an error. No lease. The file also has a `when` over a sealed type.
package post

import org.springframework.scheduling.annotation.Scheduled
import org.springframework.stereotype.Service

sealed interface Outcome { data class Lost(val id: Long) : Outcome; data class Late(val days: Int) : Outcome; data class Done(val by: String) : Outcome }

@Service class BadSealedWhen(private val parcels: Parcels) {
    @Scheduled(fixedDelay = 60_000)
    fun run() = parcels.deleteAllInBatch()

    fun describe(outcome: Outcome) = when (outcome) { is Outcome.Lost -> "lost"; is Outcome.Late -> "late"; is Outcome.Done -> "done" }
}
