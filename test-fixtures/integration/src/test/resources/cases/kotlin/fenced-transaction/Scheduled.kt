package ledger

import dev.fencing.annotations.FencedWrite
import dev.fencing.annotations.NonJobWriter
import dev.fencing.runtime.Arbiter
import dev.fencing.runtime.Execution
import dev.fencing.runtime.FencedOutException
import dev.fencing.runtime.FencedRead
import dev.fencing.runtime.FencedRows
import dev.fencing.runtime.FencedStatement
import dev.fencing.runtime.FencingToken
import dev.fencing.runtime.NamedLeases
import dev.fencing.runtime.NonJobWrite
import java.sql.Connection
import java.time.Duration
import javax.sql.DataSource

private val ITEM = FencedRows.of("inventory").sharedCounter("job_epoch").where("sku = :sku")
private val QUANTITY = FencedRead.locking("quantity", ITEM)
private val SET = FencedStatement.update(
    "UPDATE inventory SET quantity = :n, writer_epoch = :epoch WHERE sku = :sku AND writer_epoch < :epoch",
    ITEM,
)

class Scheduled(private val pool: DataSource, private val leases: NamedLeases, private val ledger: Ledger) {

    @FencedWrite("inventory")
    fun increment(connection: Connection, sku: String, execution: Execution) {
        val quantity = QUANTITY.bind(execution).set("sku", sku).one(connection) { it.getInt(1) }.orElseThrow()
        SET.bind(execution).set("sku", sku).set("n", quantity + 1).execute(connection).orThrow()
    }

    @FencedWrite("ledger")
    fun nightly(names: List<String>) {
        for (name in names) {
            try {
                leases.runIfFree(name, "worker", Duration.ofSeconds(30)) { execution ->
                    execution.runInTransaction<Exception>(pool) { tx ->
                        ledger.add(tx)
                        increment(tx.connection(), name, execution)
                        tx.connection().prepareStatement("DELETE FROM ledger WHERE total = 0").executeUpdate()
                        tx.completeOnCommit()
                    }
                }
            } catch (lost: FencedOutException) {
                System.err.println("Lost the lease $name")
            }
        }
    }

    @FencedWrite("ledger")
    fun serializable(execution: Execution) {
        execution.runInTransaction<Exception>(pool, Connection.TRANSACTION_SERIALIZABLE) { tx ->
            ledger.add(tx)
            tx.connection().prepareStatement("DELETE FROM ledger WHERE total = 0").executeUpdate()
        }
        execution.inTransaction<_, Exception>(pool, Connection.TRANSACTION_REPEATABLE_READ) {
            // expect: UnfencedWrite
            pool.connection.prepareStatement("DELETE FROM ledger").executeUpdate()
        }
    }

    @NonJobWriter(tables = ["ledger"], reason = "the reset button")
    fun reset(sql: String): Int {
        // expect: UnverifiableSql
        NonJobWrite.inTransaction(pool) { it.prepareStatement(sql).executeUpdate() }

        return NonJobWrite.inTransaction(pool) { it.prepareStatement("DELETE FROM ledger").executeUpdate() }
    }
}
