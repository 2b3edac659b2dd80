package cases.text

import dev.fencing.annotations.FencedWrite
import dev.fencing.runtime.FencingToken
import org.springframework.jdbc.core.JdbcTemplate
import org.springframework.jdbc.core.namedparam.NamedParameterJdbcTemplate

/** Private methods that only join what they are given: the whole is the statement. */
class JoinedByHelpers(private val jdbc: JdbcTemplate) {
    // expect: UnfencedWrite
    fun clear() = run(table = "inventory")

    fun clearOther() = run(table = "request")

    private fun run(verb: String = "DELETE FROM", table: String) = jdbc.update("$verb $table")

    @FencedWrite("inventory")
    fun fenced(sku: String, token: FencingToken) = where("DELETE FROM inventory WHERE sku = ?", " AND writer_epoch < ?", sku, token.epoch())

    private fun where(sql: String, condition: String, vararg args: Any) = jdbc.update(sql + condition, *args)

    // expect: MissingEpochPredicate
    @FencedWrite("inventory")
    fun unfenced(sku: String, token: FencingToken) = where("DELETE FROM inventory WHERE sku = ?", " AND quantity = 0", sku)

    @FencedWrite("inventory")
    fun conditions(sku: String, token: FencingToken) = jdbc.update(all("DELETE FROM inventory", "sku = ?", "writer_epoch < ?"), sku, token.epoch())

    // expect: MissingEpochPredicate
    @FencedWrite("inventory")
    fun conditionsWithoutFence(sku: String, token: FencingToken) = jdbc.update(all("DELETE FROM inventory", "sku = ?"), sku)

    private fun all(statement: String, vararg conditions: String) = "$statement WHERE ${conditions.joinToString(" AND ")}"

    @FencedWrite("inventory")
    fun columns(sku: String, quantity: Int, token: FencingToken) = jdbc.update(
        "UPDATE inventory SET ${set("quantity", "writer_epoch")} WHERE sku = ? AND writer_epoch < ?",
        quantity, token.epoch(), sku, token.epoch(),
    )

    private fun set(vararg columns: String) = columns.joinToString { "$it = ?" }
}

/** Statements whose lines stand in a list, an array or a sequence: only the whole is one. */
class JoinedLines(private val jdbc: JdbcTemplate) {
    @FencedWrite("inventory")
    fun ofList(sku: String, token: FencingToken): Int {
        val sql = listOf("DELETE FROM inventory", "WHERE sku = ? AND writer_epoch < ?").joinToString(" ")
        return jdbc.update(sql, sku, token.epoch())
    }

    @FencedWrite("inventory")
    fun ofArray(sku: String, token: FencingToken): Int {
        val lines = arrayOf("DELETE FROM inventory", "WHERE sku = ? AND writer_epoch < ?")
        return jdbc.update(lines.joinToString("\n"), sku, token.epoch())
    }

    @FencedWrite("inventory")
    fun ofSequence(sku: String, token: FencingToken): Int {
        val sql = sequenceOf("DELETE FROM inventory", "WHERE sku = ? AND writer_epoch < ?").joinToString(" ")
        return jdbc.update(sql, sku, token.epoch())
    }

    @FencedWrite("inventory")
    fun conditions(sku: String, token: FencingToken): Int {
        val conditions = listOf("sku = ?", "writer_epoch < ?").joinToString(" AND ")
        return jdbc.update("DELETE FROM inventory WHERE $conditions", sku, token.epoch())
    }

    @FencedWrite("inventory")
    fun eitherCondition(sku: String, token: FencingToken): Int {
        val conditions = listOf("sku = ?", "writer_epoch < ?").joinToString(" OR ")

        // expect: MissingEpochPredicate
        return jdbc.update("DELETE FROM inventory WHERE $conditions", sku, token.epoch())
    }

    // expect: UnfencedWrite
    fun pieces(sku: String) = jdbc.update(sequenceOf("DELETE", "FROM inventory", "WHERE sku = ?").joinToString(" "), sku)

    fun piecesOfArray(): Int {
        // expect: UnfencedWrite
        val words = arrayOf("DELETE", "FROM", "inventory")
        return jdbc.update(words.joinToString(" ", prefix = "/* nightly */ "))
    }

    // expect: none
    fun piecesOfList() = jdbc.update(listOf("DELETE", "FROM", "inventory_request").joinToString(" "))
}

/** Assignments that are gathered in variables which do not say their type. */
class VarLists(private val jdbc: NamedParameterJdbcTemplate) {
    @FencedWrite("inventory")
    fun change(sku: String, quantity: Int?, token: FencingToken): Int {
        val assignments = mutableListOf<String>()
        val values = mutableMapOf<String, Any>()
        quantity?.let {
            assignments += "quantity = :quantity"
            values["quantity"] = it
        }
        assignments += "writer_epoch = :epoch"
        values["epoch"] = token.epoch()
        values["sku"] = sku
        return jdbc.update("UPDATE inventory SET ${assignments.joinToString()} WHERE sku = :sku AND writer_epoch < :epoch", values)
    }
}
