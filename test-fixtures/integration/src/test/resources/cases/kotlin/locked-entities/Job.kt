package shop

import dev.fencing.annotations.FencingEpoch
import jakarta.persistence.Entity
import jakarta.persistence.EnumType
import jakarta.persistence.Enumerated
import jakarta.persistence.Id
import jakarta.persistence.LockModeType
import jakarta.persistence.Table
import java.time.Instant
import java.util.Optional
import org.springframework.data.jpa.repository.JpaRepository
import org.springframework.data.jpa.repository.Lock
import org.springframework.data.jpa.repository.Query

@Entity
@Table(name = "jobs")
class Job {
    enum class Status {
        PENDING, RUNNING, DONE, FAILED;

        fun waits(): Boolean { return this == PENDING }
    }

    @Id var id: Long = 0
    @Enumerated(EnumType.STRING) var status = Status.PENDING
    var leaseUntil: Instant = Instant.EPOCH
    var attempts: Int = 0
    var note: String? = null

    fun claim(): Claim {
        status = Status.RUNNING
        leaseUntil = Instant.now().plusSeconds(30)
        attempts = Math.incrementExact(attempts)
        return Claim(id, attempts)
    }

    fun claimWithOldEpoch(): Claim {
        status = Status.RUNNING
        return Claim(id, attempts++)
    }

    fun isHeldBy(claim: Claim): Boolean { return status == Status.RUNNING && attempts == claim.attempt }

    fun complete(claim: Claim) {
        if (isHeldBy(claim)) status = Status.DONE
    }
}

data class Claim(val id: Long, @FencingEpoch val attempt: Int)

interface Jobs : JpaRepository<Job, Long> {
    @Lock(LockModeType.PESSIMISTIC_WRITE)
    @Query("SELECT j FROM Job j WHERE j.id = :id")
    fun lock(id: Long): Optional<Job>

    @Query(nativeQuery = true, value = "SELECT * FROM jobs WHERE status = 'PENDING' AND attempts < 5 FOR UPDATE SKIP LOCKED")
    fun due(): MutableList<Job>

    @Lock(LockModeType.PESSIMISTIC_WRITE)
    fun findTop5ByStatusInOrderByIdAsc(statuses: Set<Job.Status>): List<Job>

    @Lock(LockModeType.PESSIMISTIC_WRITE)
    fun findByStatusAndLeaseUntilBefore(status: Job.Status, now: Instant): List<Job>

    @Lock(LockModeType.PESSIMISTIC_WRITE)
    fun findByStatusOrLeaseUntilBefore(status: Job.Status, now: Instant): List<Job>

    @Lock(LockModeType.PESSIMISTIC_WRITE)
    @org.springframework.data.jpa.repository.QueryHints(jakarta.persistence.QueryHint(name = "org.hibernate.readOnly", value = "true"))
    fun readById(id: Long): Job
}
