package ledger

import dev.fencing.annotations.FencedWrite
import dev.fencing.runtime.FencedTransaction
import org.springframework.jdbc.core.JdbcTemplate
import org.springframework.jdbc.core.queryForObject
import org.springframework.jdbc.datasource.SingleConnectionDataSource

class Helpers(private val pooled: JdbcTemplate?) {

    private fun jdbc(tx: FencedTransaction) = JdbcTemplate(SingleConnectionDataSource(tx.connection(), true))

    private fun either(tx: FencedTransaction) = pooled ?: jdbc(tx)

    // expect: none
    @FencedWrite("ledger")
    fun save(tx: FencedTransaction, total: Int) {
        jdbc(tx).update("UPDATE ledger SET total = ?", total)
    }

    // expect: UnfencedWrite
    @FencedWrite("ledger")
    fun maybePooled(tx: FencedTransaction) {
        either(tx).update("UPDATE ledger SET total = 0")
    }

    fun find(tx: FencedTransaction): Int = jdbc(tx).queryForObject<Int>("SELECT total FROM ledger")

    // expect: UnlockedRead
    fun increment(tx: FencedTransaction) = save(tx, find(tx) + 1)
}
