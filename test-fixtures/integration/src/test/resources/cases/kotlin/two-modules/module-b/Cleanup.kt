package cases.modules.b

import cases.modules.a.InventoryStore
import cases.modules.a.StockTables
import dev.fencing.runtime.FencingToken
import org.springframework.jdbc.core.JdbcTemplate

class Cleanup(private val jdbc: JdbcTemplate, private val store: InventoryStore) {

    // expect: UnfencedWrite
    fun direct() = jdbc.update("DELETE FROM inventory WHERE quantity = 0")

    // expect: UnfencedWrite
    fun byConstant() = jdbc.update(StockTables.CLEAR)

    // expect: UnfencedWrite
    fun byName() = jdbc.update("DELETE FROM ${StockTables.INVENTORY} WHERE quantity = 0")

    fun finished(id: Long) {
        // expect: UnfencedAcknowledgement
        jdbc.update("UPDATE jobs SET status = 'done' WHERE id = ?", id)
    }

    fun ignored(sku: String, token: FencingToken) {
        // expect: FencedResultIgnored
        store.clear(sku, token.epoch())
    }

    // expect: none
    fun handedOn(sku: String, token: FencingToken) = store.clear(sku, token.epoch())

    fun own() {
        // expect: none
        jdbc.update("DELETE FROM cleanup_log")
        jdbc.queryForList("SELECT * FROM ${StockTables.INVENTORY}")
    }
}
