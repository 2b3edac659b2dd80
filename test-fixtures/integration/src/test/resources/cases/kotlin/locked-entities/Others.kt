package shop

import dev.fencing.annotations.NonJobWriter
import jakarta.persistence.EntityManager
import java.time.Instant
import org.springframework.beans.factory.annotation.Autowired
import org.springframework.scheduling.annotation.Scheduled
import org.springframework.stereotype.Service
import org.springframework.transaction.annotation.Transactional

@Service
class Others {
    @Autowired private lateinit var jobs: Jobs
    @Autowired private lateinit var holders: Holders
    @Autowired private lateinit var proxy: Others
    @Autowired private lateinit var entities: EntityManager

    @Scheduled(fixedDelay = 1000)
    fun reloads() {
        val job = jobs.findById(1L).orElseThrow()
        // expect: EpochNotFromClaim
        holders.inEntity(Claim(job.id, job.attempts))
    }

    @Transactional
    fun loads(claim: Claim) {
        jobs.findById(claim.id)
        holders.loadedByCaller(claim)
    }

    @Transactional
    fun clears(claim: Claim) {
        holders.clearedByCaller(claim)
        entities.clear()
    }

    @Transactional
    fun reaps() {
        jobs.findByStatusAndLeaseUntilBefore(Job.Status.RUNNING, Instant.now()).stream().forEach { job ->
            job.status = if (job.attempts < 3) Job.Status.PENDING else Job.Status.FAILED
        }
    }

    @Transactional
    fun reapsTooMany() {
        for (job in jobs.findByStatusOrLeaseUntilBefore(Job.Status.RUNNING, Instant.now())) {
            // expect: UnfencedAcknowledgement
            job.status = Job.Status.PENDING
        }
    }

    @Transactional
    fun cancelsAsWorker(claim: Claim) {
        // expect: UnfencedAcknowledgement
        proxy.cancels(claim.id)
    }

    @NonJobWriter(tables = ["jobs"], reason = "An operator") @Transactional
    fun cancels(id: Long) {
        val job = jobs.lock(id).orElseThrow()
        job.status = Job.Status.FAILED
        job.attempts += 1
    }

    @NonJobWriter(tables = ["jobs"], reason = "An operator") @Transactional
    fun retries(id: Long) {
        val job = jobs.lock(id).orElseThrow()
        // expect: UnfencedAcknowledgement
        job.attempts = 0
    }
}
