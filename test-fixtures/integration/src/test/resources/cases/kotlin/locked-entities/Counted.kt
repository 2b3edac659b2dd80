package shop

import dev.fencing.annotations.FencingEpoch
import org.springframework.beans.factory.annotation.Autowired
import org.springframework.scheduling.annotation.Scheduled
import org.springframework.stereotype.Service
import org.springframework.transaction.annotation.Transactional

data class Attempt(val id: Long, @FencingEpoch val count: Int)

@Service
class Counted {
    @Autowired private lateinit var jobs: Jobs
    @Autowired private lateinit var proxy: Counted

    @Transactional
    fun complete(attempt: Attempt) {
        val job = jobs.lock(attempt.id).orElseThrow()
        if (job.status == Job.Status.RUNNING && job.attempts == attempt.count) job.status = Job.Status.DONE
    }

    @Scheduled(fixedDelay = 1000)
    fun reloads() {
        val job = jobs.findById(1L).orElseThrow()
        // expect: EpochNotFromClaim
        proxy.complete(Attempt(job.id, job.attempts))
    }
}
