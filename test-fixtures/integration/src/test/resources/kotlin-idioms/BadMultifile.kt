// Expected: an error. The job calls the function through the facade of a multifile class, and has no lease.
@file:JvmMultifileClass
@file:JvmName("Tools")
package post

import dev.fencing.annotations.FencedJob
import org.springframework.scheduling.annotation.Scheduled
import org.springframework.stereotype.Service

fun discard(parcels: Parcels, id: Long = 1) = parcels.deleteById(id)

@Service class BadMultifile(private val parcels: Parcels) {
    @FencedJob("discard", transactions = FencedJob.Transactions.ONE) fun now() = discard(parcels, 2)

    @Scheduled(fixedDelay = 1) fun run() = discard(parcels)
}
