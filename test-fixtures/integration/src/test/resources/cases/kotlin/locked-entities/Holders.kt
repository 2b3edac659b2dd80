package shop

import jakarta.persistence.EntityManager
import jakarta.persistence.LockModeType
import org.springframework.beans.factory.annotation.Autowired
import org.springframework.jdbc.core.JdbcTemplate
import org.springframework.stereotype.Service
import org.springframework.transaction.annotation.Transactional

@Service
class Holders {
    data class Seen(val status: String, val epoch: Int)

    @Autowired private lateinit var jobs: Jobs
    @Autowired private lateinit var jdbc: JdbcTemplate
    @Autowired private lateinit var entities: EntityManager

    @Transactional
    fun plain(claim: Claim) {
        val job = jobs.lock(claim.id).orElseThrow()
        if (!job.isHeldBy(claim)) return
        jdbc.update("UPDATE invoice SET total = 1 WHERE id = ?", claim.id)
        job.status = Job.Status.DONE
        jobs.save(job)
    }

    @Transactional
    fun inEntity(claim: Claim) {
        val job = jobs.lock(claim.id).orElseThrow()
        job.complete(claim)
    }

    @Transactional
    fun inEntityThenBills(claim: Claim) {
        val job = jobs.lock(claim.id).orElseThrow()
        job.complete(claim)
        // expect: UnfencedWrite
        jdbc.update("UPDATE invoice SET total = 1 WHERE id = ?", claim.id)
    }

    @Transactional
    fun asFlag(claim: Claim) {
        if (!jobs.lock(claim.id).map { job -> job.isHeldBy(claim) }.orElse(false)) return
        jdbc.update("UPDATE invoice SET total = 1 WHERE id = ?", claim.id)
    }

    @Transactional
    fun alsoIfGone(claim: Claim) {
        if (!jobs.lock(claim.id).map { job -> job.isHeldBy(claim) }.orElse(true)) return
        // expect: UnfencedWrite
        jdbc.update("UPDATE invoice SET total = 1 WHERE id = ?", claim.id)
    }

    @Transactional
    fun found(claim: Claim) {
        val job = entities.find(Job::class.java, claim.id, LockModeType.PESSIMISTIC_WRITE)
        if (job == null || !job.isHeldBy(claim)) return
        jdbc.update("UPDATE invoice SET total = 1 WHERE id = ?", claim.id)
        entities.remove(job)
    }

    @Transactional
    fun eitherTest(claim: Claim) {
        val job = jobs.lock(claim.id).orElseThrow()
        if (job.status != Job.Status.RUNNING && job.attempts != claim.attempt) return
        // expect: UnfencedAcknowledgement
        job.status = Job.Status.DONE
    }

    @Transactional
    fun atLeast(claim: Claim) {
        val job = jobs.lock(claim.id).orElseThrow()
        if (job.status != Job.Status.RUNNING || job.attempts < claim.attempt) return
        // expect: UnfencedAcknowledgement
        job.status = Job.Status.DONE
    }

    @Transactional
    fun withItself(claim: Claim) {
        val job = jobs.lock(claim.id).orElseThrow()
        if (!job.isHeldBy(Claim(job.id, job.attempts))) return
        // expect: UnfencedAcknowledgement
        job.status = Job.Status.DONE
    }

    @Transactional
    fun otherJob(claim: Claim, other: Claim) {
        val job = jobs.lock(claim.id).orElseThrow()
        if (!job.isHeldBy(other)) return
        // expect: UnfencedAcknowledgement
        job.status = Job.Status.DONE
    }

    @Transactional
    fun billsOtherJob(claim: Claim, other: Claim) {
        if (!jobs.lock(other.id).orElseThrow().isHeldBy(other)) return
        // expect: UnfencedWrite
        jdbc.update("UPDATE invoice SET total = 1 WHERE id = ?", claim.id)
    }

    @Transactional
    fun billsBetweenTests(claim: Claim) {
        val job = jobs.lock(claim.id).orElseThrow()
        if (job.attempts != claim.attempt) return
        // expect: UnfencedWrite
        jdbc.update("UPDATE invoice SET total = 1 WHERE id = ?", claim.id)
        if (job.status == Job.Status.RUNNING) job.status = Job.Status.DONE
    }

    @Transactional
    fun ignoresGivenUpJob(claim: Claim) {
        val job = jobs.lock(claim.id).orElseThrow()
        // expect: UnfencedAcknowledgement
        if (job.attempts != claim.attempt) return
        jdbc.update("UPDATE invoice SET total = 1 WHERE id = ?", claim.id)
    }

    @Transactional
    fun fallback(claim: Claim, copy: Job) {
        val job = jobs.lock(claim.id).orElse(copy)
        if (!job.isHeldBy(claim)) return
        // expect: UnfencedWrite
        jdbc.update("UPDATE invoice SET total = 1 WHERE id = ?", claim.id)
    }

    @Transactional
    fun loadedByCaller(claim: Claim) {
        val job = jobs.lock(claim.id).orElseThrow()
        // expect: UnfencedAcknowledgement
        job.complete(claim)
    }

    @Transactional
    fun clearedByCaller(claim: Claim) {
        val job = jobs.lock(claim.id).orElseThrow()
        // expect: UnfencedAcknowledgement
        job.complete(claim)
    }

    @Transactional
    fun clearedFirst(claim: Claim) {
        jobs.findById(claim.id)
        entities.clear()
        val job = jobs.lock(claim.id).orElseThrow()
        job.complete(claim)
    }

    @Transactional
    fun mapped(claim: Claim) {
        val seen = jdbc.queryForObject("SELECT status, attempts FROM jobs WHERE id = ? FOR UPDATE",
                { row, n -> Seen(row.getString(1), row.getInt("attempts")) }, claim.id)!!
        if (seen.epoch != claim.attempt || seen.status != "RUNNING") return
        jdbc.update("UPDATE invoice SET total = 1 WHERE id = ?", claim.id)
    }

    @Transactional
    fun mappedFromOtherColumn(claim: Claim) {
        val seen = jdbc.queryForObject("SELECT status, priority AS attempts FROM jobs WHERE id = ? FOR UPDATE",
                { row, n -> Seen(row.getString(1), row.getInt("attempts")) }, claim.id)!!
        if (seen.epoch != claim.attempt || seen.status != "RUNNING") return
        // expect: UnfencedWrite
        jdbc.update("UPDATE invoice SET total = 1 WHERE id = ?", claim.id)
    }

    @Transactional
    fun statusAsText(claim: Claim) {
        val job = jobs.lock(claim.id).orElseThrow()
        if (!"RUNNING".equals(job.status) || job.attempts != claim.attempt) return
        // expect: UnfencedAcknowledgement
        job.status = Job.Status.DONE
    }

    @Transactional
    fun readOnlyEntity(claim: Claim) {
        // expect: UnfencedAcknowledgement
        jobs.readById(claim.id).complete(claim)
    }
}
