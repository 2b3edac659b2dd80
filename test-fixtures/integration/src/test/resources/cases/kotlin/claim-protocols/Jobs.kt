import dev.fencing.annotations.ClaimStatement
import java.sql.Connection
import org.springframework.jdbc.core.JdbcTemplate
import org.springframework.jdbc.core.queryForObject
import org.springframework.stereotype.Repository
import org.springframework.transaction.annotation.Transactional
import org.springframework.transaction.support.TransactionTemplate

@Repository
class Jobs(private val jdbc: JdbcTemplate, private val transactions: TransactionTemplate) {

    @ClaimStatement
    fun locked(c: Connection, other: Connection): Int {
        c.autoCommit = false
        c.prepareStatement("SELECT * FROM jobs WHERE status = 'pending' LIMIT 1 FOR UPDATE").use { select ->
            select.executeQuery().use { row ->
                c.prepareStatement("UPDATE jobs SET status = 'claimed', lease_epoch = ? WHERE id = ?").use { update ->
                    if (!row.next()) {
                        c.rollback()
                        return 0
                    }
                    val id = row.getLong("id")
                    update.setLong(1, row.getLong("lease_epoch") + 1)
                    update.setLong(2, id)
                    return update.executeUpdate().also { c.commit() }
                }
            }
        }
    }

    // expect: UnfencedClaim
    @ClaimStatement
    fun autoCommit(c: Connection, other: Connection): Int {
        c.prepareStatement("SELECT * FROM jobs WHERE status = 'pending' LIMIT 1 FOR UPDATE").use { select ->
            select.executeQuery().use { row ->
                c.prepareStatement("UPDATE jobs SET status = 'claimed', lease_epoch = ? WHERE id = ?").use { update ->
                    if (!row.next()) {
                        c.rollback()
                        return 0
                    }
                    val id = row.getLong("id")
                    update.setLong(1, row.getLong("lease_epoch") + 1)
                    update.setLong(2, id)
                    return update.executeUpdate().also { c.commit() }
                }
            }
        }
    }

    // expect: UnfencedClaim
    @ClaimStatement
    fun committedBetween(c: Connection, other: Connection): Int {
        c.autoCommit = false
        c.prepareStatement("SELECT * FROM jobs WHERE status = 'pending' LIMIT 1 FOR UPDATE").use { select ->
            select.executeQuery().use { row ->
                c.prepareStatement("UPDATE jobs SET status = 'claimed', lease_epoch = ? WHERE id = ?").use { update ->
                    if (!row.next()) {
                        c.rollback()
                        return 0
                    }
                    val id = row.getLong("id")
                    update.setLong(1, row.getLong("lease_epoch") + 1)
                    update.setLong(2, id)
                    c.commit()
                    return update.executeUpdate().also { c.commit() }
                }
            }
        }
    }

    // expect: UnfencedClaim
    @ClaimStatement
    fun otherConnection(c: Connection, other: Connection): Int {
        c.autoCommit = false
        c.prepareStatement("SELECT * FROM jobs WHERE status = 'pending' LIMIT 1 FOR UPDATE").use { select ->
            select.executeQuery().use { row ->
                other.prepareStatement("UPDATE jobs SET status = 'claimed', lease_epoch = ? WHERE id = ?").use { update ->
                    if (!row.next()) {
                        c.rollback()
                        return 0
                    }
                    val id = row.getLong("id")
                    update.setLong(1, row.getLong("lease_epoch") + 1)
                    update.setLong(2, id)
                    return update.executeUpdate().also { c.commit() }
                }
            }
        }
    }

    // expect: UnfencedClaim
    @ClaimStatement
    fun otherColumn(c: Connection, other: Connection): Int {
        c.autoCommit = false
        c.prepareStatement("SELECT * FROM jobs WHERE status = 'pending' LIMIT 1 FOR UPDATE").use { select ->
            select.executeQuery().use { row ->
                c.prepareStatement("UPDATE jobs SET status = 'claimed', lease_epoch = ? WHERE id = ?").use { update ->
                    if (!row.next()) {
                        c.rollback()
                        return 0
                    }
                    val id = row.getLong("parent")
                    update.setLong(1, row.getLong("lease_epoch") + 1)
                    update.setLong(2, id)
                    return update.executeUpdate().also { c.commit() }
                }
            }
        }
    }

    // expect: UnfencedClaim
    @ClaimStatement
    fun sameEpoch(c: Connection, other: Connection): Int {
        c.autoCommit = false
        c.prepareStatement("SELECT * FROM jobs WHERE status = 'pending' LIMIT 1 FOR UPDATE").use { select ->
            select.executeQuery().use { row ->
                c.prepareStatement("UPDATE jobs SET status = 'claimed', lease_epoch = ? WHERE id = ?").use { update ->
                    if (!row.next()) {
                        c.rollback()
                        return 0
                    }
                    val id = row.getLong("id")
                    update.setLong(1, row.getLong("lease_epoch"))
                    update.setLong(2, id)
                    return update.executeUpdate().also { c.commit() }
                }
            }
        }
    }

    // expect: UnfencedClaim
    @ClaimStatement
    fun reassigned(c: Connection, other: Connection): Int {
        c.autoCommit = false
        c.prepareStatement("SELECT * FROM jobs WHERE status = 'pending' LIMIT 1 FOR UPDATE").use { select ->
            select.executeQuery().use { row ->
                c.prepareStatement("UPDATE jobs SET status = 'claimed', lease_epoch = ? WHERE id = ?").use { update ->
                    if (!row.next()) {
                        c.rollback()
                        return 0
                    }
                    var id = row.getLong("id")
                    update.setLong(1, row.getLong("lease_epoch") + 1)
                    id++
                    update.setLong(2, id)
                    return update.executeUpdate().also { c.commit() }
                }
            }
        }
    }

    @ClaimStatement
    @Transactional
    fun transactional(): Int {
        val id = jdbc.queryForObject<Long>("$DUE FOR UPDATE")
        return jdbc.update(CLAIM, id)
    }

    // expect: UnfencedClaim
    @ClaimStatement
    fun noTransaction(): Int {
        val id = jdbc.queryForObject<Long>("$DUE FOR UPDATE")
        return jdbc.update(CLAIM, id)
    }

    // expect: UnfencedClaim
    @ClaimStatement
    @Transactional
    fun noLock(): Int {
        val id = jdbc.queryForObject<Long>(DUE)
        return jdbc.update(CLAIM, id)
    }

    // expect: UnfencedClaim
    @ClaimStatement
    @Transactional
    fun otherRow(job: Long): Int {
        val id = jdbc.queryForObject<Long>("$DUE FOR UPDATE")
        return jdbc.update(CLAIM, job)
    }

    @ClaimStatement
    fun template(): Int = transactions.execute {
        val id = jdbc.queryForObject("$DUE FOR UPDATE", Long::class.java)
        jdbc.update(CLAIM, id)
    }!!

    @ClaimStatement
    @Transactional
    fun each(): Int = jdbc.query("$DUE FOR UPDATE") { row, _ -> row.getLong("id") }.sumOf { jdbc.update(CLAIM, it) }

    @ClaimStatement
    fun addsInSql(id: Long, seen: Long) =
        jdbc.update("UPDATE jobs SET status = 'claimed', lease_epoch = ? + 1 WHERE id = ? AND lease_epoch = ?", seen, id, seen)

    @ClaimStatement
    fun addsInKotlin(id: Long, seen: Long) =
        jdbc.update("UPDATE jobs SET status = 'claimed', lease_epoch = ? WHERE id = ? AND lease_epoch = ?", seen + 1, id, seen)

    // expect: UnfencedClaim
    @ClaimStatement
    fun addsToAnotherValue(id: Long, seen: Long) =
        jdbc.update("UPDATE jobs SET status = 'claimed', lease_epoch = ? + 1 WHERE id = ? AND lease_epoch = ?", id, id, seen)

    // expect: UnfencedClaim
    @ClaimStatement
    fun addsNothing(id: Long, seen: Long) =
        jdbc.update("UPDATE jobs SET status = 'claimed', lease_epoch = ? WHERE id = ? AND lease_epoch = ?", seen, id, seen)

    private companion object {
        const val DUE = "SELECT id FROM jobs WHERE status = 'pending' LIMIT 1"
        const val CLAIM = "UPDATE jobs SET status = 'claimed', lease_epoch = lease_epoch + 1 WHERE id = ?"
    }
}
