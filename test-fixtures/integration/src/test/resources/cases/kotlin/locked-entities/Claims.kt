package shop

import dev.fencing.annotations.ClaimStatement
import java.time.Instant
import java.util.Optional
import org.springframework.beans.factory.annotation.Autowired
import org.springframework.stereotype.Service
import org.springframework.transaction.annotation.Transactional

@Service
class Claims {
    private val WAITING = setOf(Job.Status.PENDING)

    @Autowired private lateinit var jobs: Jobs

    @ClaimStatement @Transactional
    fun mapped(): List<Claim> {
        return jobs.due().map(Job::claim)
    }

    @ClaimStatement @Transactional
    fun saved(): List<Job> {
        val due = jobs.due()
        if (due.isEmpty()) return due
        due.forEach(Job::claim)
        return jobs.saveAll(due)
    }

    @ClaimStatement @Transactional
    fun first(): Optional<Claim> {
        return jobs.findTop5ByStatusInOrderByIdAsc(WAITING).stream().findFirst().map(Job::claim)
    }

    @ClaimStatement @Transactional
    fun firstOfRunning(): Optional<Claim> {
        // expect: UnfencedClaim
        return jobs.findTop5ByStatusInOrderByIdAsc(setOf(Job.Status.RUNNING)).stream().findFirst().map(Job::claim)
    }

    @ClaimStatement @Transactional
    fun some(): List<Job> {
        val won = ArrayList<Job>()
        for (job in jobs.due()) {
            if (job.note == null) { job.status = Job.Status.FAILED; continue }
            job.claim()
            won.add(job)
        }
        return won
    }

    @ClaimStatement @Transactional
    fun someButReturnsAll(): List<Job> {
        val due = jobs.due()
        for (job in due) {
            if (job.note == null) continue
            // expect: UnfencedClaim
            job.claim()
        }
        return due
    }

    @ClaimStatement @Transactional
    fun oneButReturnsAll(): List<Job> {
        val due = jobs.due()
        for (job in due) {
            // expect: UnfencedClaim
            job.claim()
            break
        }
        return due
    }

    @ClaimStatement @Transactional
    fun filteredButReturnsAll(): List<Job> {
        val due = jobs.due()
        // expect: UnfencedClaim
        due.filter { job -> job.note != null }.forEach(Job::claim)
        return due
    }

    @ClaimStatement @Transactional
    fun addsUnlocked(): List<Job> {
        val due = jobs.due()
        due.addAll(jobs.findAll())
        // expect: UnfencedClaim
        due.forEach(Job::claim)
        return due
    }

    @ClaimStatement @Transactional
    fun byKeys(ids: List<Long>): List<Claim> {
        val won = ArrayList<Claim>()
        for (id in ids) {
            val job = jobs.lock(id).orElseThrow()
            if (job.status.waits()) won.add(job.claim())
        }
        return won
    }

    @ClaimStatement @Transactional
    fun byKeysAlsoLost(ids: List<Long>): List<Claim> {
        val won = ArrayList<Claim>()
        for (id in ids) {
            val job = jobs.lock(id).orElseThrow()
            // expect: UnfencedClaim
            if (job.status.waits()) job.claim()
            won.add(Claim(id, job.attempts))
        }
        return won
    }

    @ClaimStatement @Transactional
    fun filtered(id: Long): Optional<Claim> {
        return jobs.lock(id).filter { job -> WAITING.contains(job.status) }.map(Job::claim)
    }

    @ClaimStatement @Transactional
    fun switched(id: Long): Claim? {
        val job = jobs.lock(id).orElseThrow()
        return when (job.status) {
            Job.Status.PENDING -> job.claim()
            else -> null
        }
    }

    @ClaimStatement @Transactional
    fun switchedWrongly(id: Long): Claim? {
        val job = jobs.lock(id).orElseThrow()
        return when (job.status) {
            Job.Status.DONE, Job.Status.FAILED -> null
            // expect: UnfencedClaim
            else -> job.claim()
        }
    }

    @ClaimStatement @Transactional
    fun bare(id: Long): Long {
        val job = jobs.lock(id).orElseThrow()
        if (job.status != Job.Status.PENDING) return 0
        job.claim()
        return job.attempts.toLong()
    }

    @ClaimStatement @Transactional
    fun bareAlsoIfLost(id: Long): Long {
        val job = jobs.lock(id).orElseThrow()
        // expect: UnfencedClaim
        if (job.status == Job.Status.PENDING) job.claim()
        return job.attempts.toLong()
    }

    @ClaimStatement @Transactional
    fun expired(id: Long): Claim? {
        val job = jobs.lock(id).orElseThrow()
        if (job.status != Job.Status.RUNNING || job.leaseUntil.isAfter(Instant.now())) return null
        return job.claim()
    }

    @ClaimStatement @Transactional
    fun notExpired(id: Long): Claim? {
        val job = jobs.lock(id).orElseThrow()
        if (job.status != Job.Status.RUNNING || job.leaseUntil.isBefore(Instant.now())) return null
        // expect: UnfencedClaim
        return job.claim()
    }

    @ClaimStatement @Transactional
    fun oldEpochs(): List<Claim> {
        // expect: UnfencedClaim
        return jobs.due().map(Job::claimWithOldEpoch)
    }
}
