package shop

import dev.fencing.annotations.FencedWrite
import dev.fencing.annotations.NonJobWriter
import dev.fencing.runtime.spring.FencedJobs
import java.time.Duration
import java.util.OptionalLong
import java.util.function.LongConsumer
import org.quartz.Job
import org.quartz.JobExecutionContext
import org.springframework.context.ApplicationEventPublisher
import org.springframework.context.event.EventListener
import org.springframework.data.jpa.repository.JpaRepository
import org.springframework.jdbc.core.JdbcTemplate
import org.springframework.scheduling.TaskScheduler
import org.springframework.scheduling.annotation.Scheduled

data class Paid(val id: Long)

@Scheduled(cron = "@daily")
annotation class Nightly

@NonJobWriter(tables = ["line"], reason = "web edits")
open class Desk(private val lines: Lines, private val jobs: FencedJobs) : LongConsumer {
    @EventListener open fun on(paid: Paid) = lines.deleteAll()

    override fun accept(id: Long) = lines.deleteById(id)

    open fun runNow() { jobs.runIfFree<Exception>("a") { lines.getReferenceById(1L).amount++ } }

    @Nightly @NonJobWriter(tables = ["line"], reason = "safe to repeat") open fun declared() = lines.deleteAll()

    // expect: UnfencedWrite
    @Nightly open fun addedLater() = lines.deleteAll()
}

abstract class Store<T : Any> {
    abstract val repository: JpaRepository<T, Long>

    @FencedWrite("line") fun drop(id: Long) = repository.deleteById(id)
}

abstract class LineStore : Store<Line>()

class Schedules(
    private val events: ApplicationEventPublisher,
    private val scheduler: TaskScheduler,
    private val consumer: LongConsumer,
    private val desk: Desk,
    private val store: LineStore,
    private val jobs: FencedJobs,
    private val jdbc: JdbcTemplate,
) : Job {
    @Nightly
    fun nightly(loaded: Line) {
        desk.runNow()
        jobs.runIfFree<Exception>("a") { jdbc.update("DELETE FROM line") }
        events.publishEvent("other")
        jobs.runIfFree<Exception>("a") { store.drop(1) }

        // expect: UnfencedWrite
        store.drop(1)

        // expect: UnfencedWrite
        events.publishEvent(Paid(1))

        // expect: UnfencedWrite
        consumer.accept(1)

        // expect: UnfencedWrite
        OptionalLong.of(1).ifPresent(desk)

        // expect: UnfencedWrite
        (loaded to 1).first.amount++
    }

    fun start() {
        events.publishEvent(Paid(1))

        // expect: UnfencedWrite
        scheduler.scheduleAtFixedRate({ desk.accept(1) }, Duration.ofHours(1))
    }

    // expect: UnfencedWrite
    override fun execute(context: JobExecutionContext) = desk.accept(1)
}
