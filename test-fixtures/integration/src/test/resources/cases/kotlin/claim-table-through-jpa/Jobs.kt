package example

import dev.fencing.annotations.FencingEpoch
import org.springframework.data.jpa.repository.JpaRepository
import org.springframework.data.jpa.repository.Modifying
import org.springframework.data.jpa.repository.Query
import org.springframework.data.repository.query.Param

interface Jobs : JpaRepository<Job, Long> {

    // A worker that resumes after its lease completes its successor's job.
    // expect: UnfencedAcknowledgement
    @Modifying
    @Query("update Job j set j.status = 'done' where j.id = :id")
    fun complete(@Param("id") id: Long): Int

    // Two holders in turn get the same epoch.
    // expect: UnfencedClaim
    @Modifying
    @Query("update Job j set j.status = 'claimed' where j.id = :id and j.status = 'pending'")
    fun take(@Param("id") id: Long): Int

    // expect: none
    @Modifying
    @Query("update Job j set j.status = 'done' where j.id = :id and j.leaseEpoch = :epoch")
    fun completeOwn(@Param("id") id: Long, @Param("epoch") @FencingEpoch epoch: Long): Int
}
