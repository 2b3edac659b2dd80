package cases.lenttexts

import dev.fencing.annotations.FencedWrite
import dev.fencing.runtime.FencingToken
import org.springframework.jdbc.core.ConnectionCallback
import org.springframework.jdbc.core.JdbcTemplate

/** Right statements in suppliers, maps and callbacks. */
class Suppliers(private val jdbc: JdbcTemplate) {

    @FencedWrite("inventory")
    fun supplied(sku: String, token: FencingToken) = jdbc.update(ZERO(), token.epoch(), sku, token.epoch())

    @FencedWrite("inventory")
    fun mapped(sku: String, token: FencingToken) = jdbc.update(STATEMENTS.getValue("drop"), sku, token.epoch())

    @FencedWrite("inventory")
    fun local(sku: String, token: FencingToken): Int {
        val sql = { "DELETE FROM inventory WHERE sku = ? AND writer_epoch < ?" }
        return jdbc.update(sql(), sku, token.epoch())
    }

    @FencedWrite("inventory")
    fun called(sku: String, token: FencingToken): Int? = jdbc.execute(ConnectionCallback { c ->
        c.prepareStatement("DELETE FROM inventory WHERE sku = ? AND writer_epoch < ?").use {
            it.setString(1, sku)
            it.setLong(2, token.epoch())
            it.executeUpdate()
        }
    })

    companion object {
        private val ZERO = { "UPDATE inventory SET quantity = 0, writer_epoch = ? WHERE sku = ? AND writer_epoch < ?" }

        private val STATEMENTS = mapOf(
            "zero" to "UPDATE inventory SET quantity = 0, writer_epoch = ? WHERE sku = ? AND writer_epoch < ?",
            "drop" to "DELETE FROM inventory WHERE sku = ? AND writer_epoch < ?",
        )
    }
}
