// Expected: an error. The handler is also called by a job without a lease, through its generic interface.
package post

import dev.fencing.annotations.FencedJob
import org.springframework.scheduling.annotation.Scheduled
import org.springframework.stereotype.Service

interface Handler<T> { fun handle(command: T) }
@Service class DropHandler(private val parcels: Parcels) : Handler<ParcelId> { override fun handle(command: ParcelId) = parcels.deleteById(command.value) }

@Service class BadGenericHandler(private val handler: Handler<ParcelId>, private val direct: DropHandler) {
    @FencedJob("handle-now", transactions = FencedJob.Transactions.ONE) fun now() = direct.handle(ParcelId(1))
    @Scheduled(fixedDelay = 60_000)
    fun run() = handler.handle(ParcelId(2))
}
