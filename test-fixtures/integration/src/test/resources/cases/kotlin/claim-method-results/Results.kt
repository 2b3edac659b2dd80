package example

import dev.fencing.annotations.ClaimStatement
import dev.fencing.annotations.FencingEpoch
import java.util.UUID
import org.springframework.jdbc.core.JdbcTemplate
import org.springframework.stereotype.Repository
import org.springframework.transaction.annotation.Transactional

@Repository
class Results(private val jdbc: JdbcTemplate) {
    data class Job(val id: Long, @FencingEpoch val epoch: Long)

    // expect: FencedResultIgnored
    @ClaimStatement
    fun onlyLogs(id: Long, seen: Long): Long {
        if (jdbc.update(COMPARE, id, seen) == 0) {
            println("lost")
        }
        return seen + 1
    }

    // expect: none
    @ClaimStatement
    fun triesEach(ids: List<Long>): List<Job> = ids.mapNotNull { id ->
        val seen = jdbc.queryForObject(EPOCH, Long::class.java, id)!!
        if (jdbc.update(COMPARE, id, seen) == 1) Job(id, seen + 1) else null
    }

    // expect: EpochNotFromClaim
    @ClaimStatement
    fun returnsTheOldEpoch(id: Long, seen: Long): Long? = if (jdbc.update(COMPARE, id, seen) == 1) seen else null

    // Others may have claimed and released the job since the query.
    // expect: EpochNotFromClaim
    @ClaimStatement
    fun doesNotCompare(id: Long): Long? {
        val seen = jdbc.queryForObject(EPOCH, Long::class.java, id)!!
        return if (jdbc.update(FREE, id) == 1) seen + 1 else null
    }

    // expect: EpochNotFromClaim
    @ClaimStatement
    fun addsAnotherAmount(id: Long, seen: Long): Job? = when (jdbc.update(COMPARE, id, seen)) {
        1 -> Job(id, seen + 2)
        else -> null
    }

    // expect: none
    @ClaimStatement
    @Transactional
    fun readsUnderTheLock(id: Long): Long? {
        if (jdbc.update(FREE, id) == 0) return null
        return jdbc.queryForObject(EPOCH, Long::class.java, id)
    }

    // expect: UnfencedClaim
    @ClaimStatement
    fun readsInAHelper(id: Long): Long = if (jdbc.update(FREE, id) == 0) -1 else epochOf(id)

    fun epochOf(id: Long): Long = jdbc.queryForObject(EPOCH, Long::class.java, id)!!

    // expect: UnfencedClaim
    @ClaimStatement
    fun readsAnotherSession(id: Long): Long {
        val rows = jdbc.update(
            "UPDATE jobs SET status = 'claimed', lease_epoch = LAST_INSERT_ID(lease_epoch + 1)" +
                " WHERE id = ? AND status = 'pending'",
            id,
        )
        return if (rows == 0) -1 else jdbc.queryForObject("SELECT LAST_INSERT_ID()", Long::class.java)!!
    }

    // expect: none
    @ClaimStatement
    fun readsByTicket(id: Long): List<Long> {
        val ticket = UUID.randomUUID().toString()
        jdbc.update(
            "UPDATE jobs SET status = 'claimed', ticket = ?, lease_epoch = lease_epoch + 1" +
                " WHERE id = ? AND status = 'pending'",
            ticket,
            id,
        )
        return jdbc.queryForList("SELECT lease_epoch FROM jobs WHERE ticket = ?", Long::class.java, ticket)
    }

    // expect: none
    @ClaimStatement
    @Transactional
    fun claimsEachLockedRow(): List<Job> {
        val picked = jdbc.query(DUE) { row, _ -> Job(row.getLong(1), row.getLong(2) + 1) }
        picked.forEach { jdbc.update(TAKE, it.id) }
        return picked
    }

    // Without a transaction, the locks end with the query.
    // expect: UnfencedClaim
    @ClaimStatement
    fun releasesTheLocks(): List<Long> = jdbc.query(DUE) { row, _ -> row.getLong("id") }.onEach { jdbc.update(TAKE, it) }

    companion object {
        const val TAKE = "UPDATE jobs SET status = 'claimed', lease_epoch = lease_epoch + 1 WHERE id = ?"
        const val FREE = "$TAKE AND status = 'pending'"
        const val COMPARE = "$FREE AND lease_epoch = ?"
        const val EPOCH = "SELECT lease_epoch FROM jobs WHERE id = ?"
        const val DUE = "SELECT id, lease_epoch FROM jobs WHERE status = 'pending' FOR UPDATE"
    }
}
