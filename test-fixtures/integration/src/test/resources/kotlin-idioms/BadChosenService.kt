// Expected: an error. The second branch chooses a service that writes, and the job has no lease.
package post

import dev.fencing.annotations.FencedJob
import org.springframework.scheduling.annotation.Scheduled
import org.springframework.stereotype.Service

interface Cleaner { fun clean() }
@Service class DryRunCleaner : Cleaner { override fun clean() = println("nothing") }
@Service class RealCleaner(private val parcels: Parcels) : Cleaner { override fun clean() = parcels.deleteAll() }

@Service class BadChosenService(private val dry: DryRunCleaner, private val real: RealCleaner) {
    var dryRun = false
    @FencedJob("clean-now", transactions = FencedJob.Transactions.ONE) fun now() = real.clean()
    @Scheduled(fixedDelay = 60_000)
    fun run() { val cleaner = if (dryRun) dry else real; cleaner.clean() }
}
