package example

import com.xxl.job.core.handler.annotation.XxlJob
import net.javacrumbs.shedlock.core.LockConfiguration
import net.javacrumbs.shedlock.core.LockingTaskExecutor
import org.jobrunr.jobs.lambdas.JobRequest
import org.jobrunr.jobs.lambdas.JobRequestHandler
import org.jobrunr.scheduling.JobScheduler
import org.springframework.batch.item.ItemWriter
import org.springframework.scheduling.config.CronTask
import org.springframework.scheduling.config.ScheduledTaskRegistrar

/** Each is a job's worker, and the guards let its write through because the proxy of Desk declares it. */
class Jobs(private val desk: Desk) {
    // expect: UnfencedWrite
    @XxlJob("bonus")
    fun xxl() = desk.credit(1)

    // expect: UnfencedWrite
    fun batchWriter() = ItemWriter<Long> { ids -> ids.forEach { desk.credit(it) } }

    // expect: UnfencedWrite
    val requestHandler = object : JobRequestHandler<JobRequest> {
        override fun run(request: JobRequest) = desk.credit(1)
    }

    // expect: UnfencedWrite
    fun enqueue(scheduler: JobScheduler) {
        scheduler.enqueue<Desk> { it.credit(1) }
    }

    // expect: UnfencedWrite
    fun register(tasks: ScheduledTaskRegistrar) = tasks.addCronTask(CronTask({ desk.credit(1) }, "@daily"))

    // expect: UnfencedWrite
    fun locked(locks: LockingTaskExecutor, lock: LockConfiguration) = locks.executeWithLock(Runnable { desk.credit(1) }, lock)
}
