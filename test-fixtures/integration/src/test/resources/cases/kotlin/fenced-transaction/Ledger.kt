package ledger

import dev.fencing.annotations.Fence
import dev.fencing.annotations.FencedTable
import dev.fencing.annotations.FencedWrite
import dev.fencing.annotations.FencingEpoch
import dev.fencing.runtime.Claim
import dev.fencing.runtime.Execution
import dev.fencing.runtime.FencedTransaction
import dev.fencing.runtime.LeaseKeeper
import java.sql.Connection
import javax.sql.DataSource
import org.apache.ibatis.annotations.Param
import org.apache.ibatis.annotations.Update
import org.jooq.impl.DSL
import org.springframework.jdbc.core.JdbcTemplate
import org.springframework.jdbc.datasource.SingleConnectionDataSource

private const val ADD = "UPDATE ledger SET total = total + 1"

@FencedTable(value = "ledger", fence = Fence.TRANSACTION)
class Ledger(private val pool: DataSource, private val keeper: LeaseKeeper, private val jdbc: JdbcTemplate) {
    lateinit var kept: Connection

    @FencedWrite("ledger")
    fun add(tx: FencedTransaction) = tx.connection().prepareStatement(ADD).use { it.executeUpdate() }

    fun handle(execution: Execution) {
        execution.runInTransaction<Exception>(pool) { add(it) }
        execution.runInTransaction<Exception>(pool, ::add)
    }

    @FencedWrite("ledger")
    fun inLambda(claim: Claim) {
        keeper.run(claim) { execution ->
            execution.inTransaction<_, Exception>(pool) { tx ->
                val connection = tx.connection()
                connection.createStatement().use {
                    it.executeUpdate("DELETE FROM ledger")
                    it.executeUpdate(insert())
                }
                clear(connection)
                connection.runSql("UPDATE ledger SET total = 1")
            }
        }
    }

    private fun insert() = "INSERT INTO ledger (total) VALUES (0)"

    private fun clear(connection: Connection) {
        connection.prepareStatement("UPDATE ledger SET total = 0").executeUpdate()
    }

    private fun Connection.runSql(sql: String) {
        prepareStatement(sql).executeUpdate()
    }

    @FencedWrite("ledger")
    fun libraries(tx: FencedTransaction) {
        JdbcTemplate(SingleConnectionDataSource(tx.connection(), true)).update(ADD)
        DSL.using(tx.connection()).deleteFrom(DSL.table("ledger")).execute()

        // expect: UnfencedWrite
        jdbc.update(ADD)
    }

    fun notAnnotated(tx: FencedTransaction) {
        // expect: UnfencedWrite
        tx.connection().prepareStatement(ADD).executeUpdate()
    }

    @FencedWrite("ledger")
    fun otherConnections(tx: FencedTransaction, given: Connection, flag: Boolean) {
        tx.connection().use { it.prepareStatement(ADD).executeUpdate() }

        // expect: UnfencedWrite
        pool.connection.use { it.prepareStatement(ADD).executeUpdate() }

        // expect: UnfencedWrite
        (if (flag) tx.connection() else given).prepareStatement(ADD).executeUpdate()

        // expect: UnfencedWrite
        var changing = tx.connection()
        repeat(2) {
            changing.prepareStatement(ADD).executeUpdate()
            changing = given
        }

        // expect: UnfencedWrite
        kept = tx.connection()
        kept.prepareStatement(ADD).executeUpdate()

        shared(tx.connection())
        shared(given)
    }

    private fun shared(connection: Connection) {
        // expect: UnfencedWrite
        connection.prepareStatement(ADD).executeUpdate()
    }

    @FencedWrite("ledger")
    fun helperIgnoresTheHandle(tx: FencedTransaction) {
        // expect: UnfencedWrite
        onThePool(tx, "UPDATE ledger SET total = 2")
    }

    private fun onThePool(tx: FencedTransaction, sql: String) {
        jdbc.update(sql)
    }

    data class Lookalike(val connection: Connection)

    @FencedWrite("ledger")
    fun lookalike(tx: Lookalike) {
        // expect: UnfencedWrite
        tx.connection.prepareStatement(ADD).executeUpdate()
    }

    @FencedWrite("ledger")
    fun commits(tx: FencedTransaction, other: Connection) {
        val connection = tx.connection()
        other.commit()

        // expect: UnfencedWrite
        connection.commit()

        // expect: UnfencedWrite
        connection.unwrap(Connection::class.java).autoCommit = true

        // expect: UnfencedWrite
        connection.createStatement().execute("COMMIT")

        // expect: UnfencedWrite
        connection.createStatement().execute("TRUNCATE TABLE ledger")
    }

    @FencedWrite("ledger")
    fun checksItself(job: Long, @FencingEpoch epoch: Long): Int {
        val checked = "$ADD WHERE EXISTS (SELECT 1 FROM jobs WHERE id = ? AND lease_epoch = ? FOR SHARE)"
        return jdbc.update(checked, job, epoch)
    }

    @FencedWrite("ledger")
    fun checksBadly(job: Long, @FencingEpoch epoch: Long): Int {
        // expect: FencedResultIgnored
        jdbc.update("$ADD WHERE EXISTS (SELECT 1 FROM jobs WHERE id = ? AND lease_epoch = ? FOR SHARE)", job, epoch)

        // expect: EpochNotFromClaim
        return jdbc.update("$ADD WHERE EXISTS (SELECT 1 FROM jobs WHERE id = ? AND lease_epoch = ? FOR SHARE)", epoch, job)
    }

    interface Mapper {
        @FencedWrite("ledger")
        @Update("DELETE FROM ledger WHERE EXISTS (SELECT 1 FROM jobs WHERE id = #{job} AND lease_epoch = #{epoch} FOR SHARE)")
        fun locked(@Param("job") job: Long, @Param("epoch") @FencingEpoch epoch: Long): Int

        // expect: UnfencedWrite
        @FencedWrite("ledger")
        @Update("DELETE FROM ledger WHERE EXISTS (SELECT 1 FROM jobs WHERE id = #{job} AND lease_epoch = #{epoch})")
        fun unlocked(@Param("job") job: Long, @Param("epoch") @FencingEpoch epoch: Long): Int
    }
}
