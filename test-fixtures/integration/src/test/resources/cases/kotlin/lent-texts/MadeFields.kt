package cases.lenttexts

import dev.fencing.annotations.FencedWrite
import dev.fencing.runtime.FencingToken
import org.springframework.jdbc.core.JdbcTemplate

private fun zeroSql(table: String) = "UPDATE $table SET quantity = 0, writer_epoch = ? WHERE sku = ? AND writer_epoch < ?"

private fun dropSql(table: String) = "DELETE FROM $table WHERE sku = ? AND writer_epoch < ?"

/** A field's text that a static helper makes for the constructor. */
class MadeFields(private val jdbc: JdbcTemplate, suffix: String) {

    private val zero: String
    private val drop = dropSql("inventory")

    init {
        zero = zeroSql("inventory")
    }

    @FencedWrite("inventory")
    fun zero(sku: String, token: FencingToken) = jdbc.update(zero, token.epoch(), sku, token.epoch())

    @FencedWrite("inventory")
    fun drop(sku: String, token: FencingToken) = jdbc.update(drop, sku, token.epoch())

    class Whole(private val jdbc: JdbcTemplate) {
        private val sql = statement()

        @FencedWrite("inventory")
        fun run(sku: String, token: FencingToken) = jdbc.update(sql, sku, token.epoch())

        companion object {
            private fun statement() = "DELETE FROM inventory WHERE sku = ? AND writer_epoch < ?"
        }
    }

    class Anywhere(private val jdbc: JdbcTemplate) {
        private val statement = statement()

        fun run(sku: String, token: FencingToken) = jdbc.update(statement, sku, token.epoch())

        companion object {
            // expect: UnfencedWrite
            private fun statement() = "DELETE FROM inventory WHERE sku = ? AND writer_epoch < ?"
        }
    }
}
