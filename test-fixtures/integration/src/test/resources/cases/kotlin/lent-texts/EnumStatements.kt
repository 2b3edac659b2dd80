package cases.lenttexts

import dev.fencing.annotations.FencedWrite
import dev.fencing.runtime.FencingToken
import org.springframework.jdbc.core.JdbcTemplate

/** Statements that an enum keeps, run by the methods that may write. */
class EnumStatements(private val jdbc: JdbcTemplate) {

    enum class Sql(val text: String) {
        ZERO("UPDATE inventory SET quantity = 0, writer_epoch = ? WHERE sku = ? AND writer_epoch < ?"),
        DROP("DELETE FROM inventory WHERE sku = ? AND writer_epoch < ?"),
    }

    private enum class Own(private val text: String) {
        ZERO("UPDATE inventory SET quantity = 0, writer_epoch = ? WHERE sku = ? AND writer_epoch < ?"),
        // expect: MissingEpochPredicate
        BARE("UPDATE inventory SET quantity = 0, writer_epoch = ? WHERE sku = ?");

        fun text() = text
    }

    enum class Unfenced(val text: String) {
        // expect: UnfencedWrite
        CLEAR("DELETE FROM inventory WHERE sku = ? AND writer_epoch < ?"),
    }

    @FencedWrite("inventory")
    fun zero(sku: String, token: FencingToken) = jdbc.update(Sql.ZERO.text, token.epoch(), sku, token.epoch())

    @FencedWrite("inventory")
    fun drop(sku: String, token: FencingToken) = jdbc.update(Sql.DROP.text, sku, token.epoch())

    @FencedWrite("inventory")
    fun own(sku: String, token: FencingToken) = jdbc.update(Own.ZERO.text(), token.epoch(), sku, token.epoch())

    @FencedWrite("inventory")
    fun bare(sku: String, token: FencingToken) = jdbc.update(Own.BARE.text(), token.epoch(), sku)

    fun anywhere(sku: String, token: FencingToken) = jdbc.update(Unfenced.CLEAR.text, sku, token.epoch())
}
