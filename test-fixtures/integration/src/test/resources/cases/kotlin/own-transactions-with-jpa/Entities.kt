package shop

import dev.fencing.annotations.FencingEpoch
import jakarta.persistence.Column
import jakarta.persistence.Entity
import jakarta.persistence.Id
import jakarta.persistence.LockModeType
import jakarta.persistence.Table
import java.util.Optional
import org.springframework.data.jpa.repository.JpaRepository
import org.springframework.data.jpa.repository.Lock
import org.springframework.data.jpa.repository.Modifying
import org.springframework.data.jpa.repository.Query

@Entity
@Table(name = "jobs")
class JobRow {
    @Id var id: Long = 0
    @Column(name = "lease_epoch") var leaseEpoch: Long = 0
    var status: String? = null
}

@Entity
@Table(name = "invoice")
class Invoice {
    @Id var id: Long = 0
    @JvmField var total: Long = 0

    fun setTotal(total: Long) {
        this.total = total
    }
}

interface Invoices : JpaRepository<Invoice, Long> {}

interface JobRows : JpaRepository<JobRow, Long> {
    @Lock(LockModeType.PESSIMISTIC_WRITE)
    fun findByIdAndLeaseEpoch(id: Long, @FencingEpoch epoch: Long): Optional<JobRow>

    fun readByIdAndLeaseEpoch(id: Long, @FencingEpoch epoch: Long): Optional<JobRow>

    @Lock(LockModeType.PESSIMISTIC_WRITE)
    fun findByIdOrLeaseEpoch(id: Long, @FencingEpoch epoch: Long): Optional<JobRow>

    @Lock(LockModeType.PESSIMISTIC_READ)
    @Query("SELECT j FROM JobRow j WHERE j.id = :id AND j.leaseEpoch = :epoch")
    fun lock(id: Long, @FencingEpoch epoch: Long): JobRow

    @Modifying
    @Query("UPDATE JobRow j SET j.status = 'done' WHERE j.id = ?1 AND j.leaseEpoch = ?2 AND j.status = 'claimed'")
    fun finish(id: Long, @FencingEpoch epoch: Long): Int
}
