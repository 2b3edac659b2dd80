package cases.text

import dev.fencing.annotations.ExecutesSql
import dev.fencing.annotations.FencedWrite
import dev.fencing.annotations.FencingEpoch
import java.sql.Connection
import java.util.Properties
import org.springframework.jdbc.core.JdbcTemplate

/** Parts that are only known at run time. */
class Holes(private val jdbc: JdbcTemplate, private val statements: Properties) {
    // expect: UnverifiableWrite
    fun touch(table: String, id: Long) = jdbc.update("UPDATE $table SET touched_at = now() WHERE id = ?", id)

    // expect: UnfencedWrite
    fun emptyIn(schema: String) = jdbc.update("DELETE FROM $schema.inventory")

    // expect: none
    fun dropTemporary(suffix: String) = jdbc.update("DELETE FROM tmp_$suffix")

    fun quoted(quote: String, schema: String): Int {
        // expect: UnverifiableWrite
        jdbc.update("DELETE FROM ${quote}inventory$quote")

        jdbc.update("DELETE FROM ${quote}supplier$quote")
        return jdbc.update("DELETE FROM $quote$schema$quote.${quote}supplier$quote")
    }

    // expect: none
    fun rename(column: String, value: String, id: Long) = jdbc.update("UPDATE supplier SET $column = ? WHERE id = ?", value, id)

    // expect: none
    fun anyTable(table: String): List<String> = jdbc.queryForList("SELECT name FROM $table", String::class.java)

    // expect: UnverifiableSql
    fun configured(name: String) = jdbc.execute(statements.getProperty(name))

    @FencedWrite("inventory")
    fun valuesOnly(skus: List<String>, quantity: Int, @FencingEpoch epoch: Long): Int {
        // expect: none
        val marks = skus.joinToString { "?" }
        val sql = "UPDATE inventory SET quantity = $quantity, writer_epoch = ? WHERE writer_epoch < ? AND sku IN ($marks)"
        return jdbc.update(sql, epoch, epoch, *skus.toTypedArray())
    }

    // expect: MissingEpochPredicate
    @FencedWrite("inventory")
    fun anyCondition(condition: String, @FencingEpoch epoch: Long) = jdbc.update("UPDATE inventory SET quantity = 0, writer_epoch = ? WHERE $condition", epoch)

    // expect: none
    fun execute(@ExecutesSql sql: String, vararg args: Any) = jdbc.update(sql, *args)

    // expect: UnverifiableSql
    fun executeSilently(sql: String) = jdbc.update(sql)
}

class WrapperUsers(private val db: Holes, private val statements: Properties) {
    // expect: UnfencedWrite
    fun known(sku: String) = db.execute("UPDATE inventory SET quantity = 0 WHERE sku = ?", sku)

    // expect: UnfencedWrite
    fun unmarked() = db.executeSilently("UPDATE inventory SET quantity = 0")

    // expect: UnverifiableSql
    fun unknown() = db.execute(statements.getProperty("nightly"))

    // expect: none
    fun otherTable(id: Long) = db.execute("UPDATE supplier SET active = false WHERE id = ?", id)

    // expect: none
    fun read() = db.executeSilently("SELECT quantity FROM inventory")
}

/** The verb in one place and the rest of the statement in another. */
open class Verbs(private val con: Connection, private val parsed: MutableMap<String, Parsed>) {
    // expect: UnfencedWrite
    fun clear() = delete("FROM inventory WHERE quantity = 0")

    // expect: none
    fun clearPrices() = delete("FROM price WHERE amount = 0")

    // expect: UnverifiableWrite
    fun delete(rest: String) = execute("delete $rest")

    // expect: none
    fun tell(what: String) = message("update $what")

    protected open fun execute(statement: String) = parsed.getValue(statement).runIn(con)

    protected open fun message(text: String) {
        parsed -= text
    }

    fun interface Parsed {
        fun runIn(con: Connection)
    }
}
