package example

import dev.fencing.annotations.FencedJob
import org.springframework.context.ApplicationEventPublisher
import org.springframework.modulith.events.ApplicationModuleListener
import org.springframework.scheduling.annotation.Async
import org.springframework.transaction.event.TransactionalEventListener

data class Due(val id: Long)

data class Overdue(val id: Long)

open class Bonus(private val events: ApplicationEventPublisher, private val desk: Desk) {
    // The listener is @Async, REQUIRES_NEW and a @TransactionalEventListener, by meta-annotations.
    // expect: UnfencedWrite
    @FencedJob("due", transactions = FencedJob.Transactions.ONE)
    open fun findDue() = events.publishEvent(Due(id = 1))

    @ApplicationModuleListener
    open fun on(due: Due) = desk.credit(due.id)

    // The same, spelt out.
    // expect: UnfencedWrite
    @FencedJob("overdue", transactions = FencedJob.Transactions.ONE)
    open fun findOverdue() = listOf(1L).map(::Overdue).forEach(events::publishEvent)

    @Async
    @TransactionalEventListener
    open fun on(overdue: Overdue) = desk.credit(overdue.id)
}
