package cases.text

import dev.fencing.annotations.FencedWrite
import dev.fencing.annotations.FencingEpoch
import org.springframework.jdbc.core.JdbcTemplate

object StockSql {
    const val TABLE = "inventory"
    const val BY_SKU = " WHERE sku = ?"
    const val EMPTY = "UPDATE $TABLE SET quantity = 0$BY_SKU"
    const val FENCED_EMPTY = "UPDATE $TABLE SET quantity = 0, writer_epoch = ?$BY_SKU AND writer_epoch < ?"
    const val COUNT = "SELECT count(*) FROM $TABLE"
}

/** A constant is judged where it is used; what its text lacks is said where it is declared. */
class ConstantUsers(private val jdbc: JdbcTemplate) {
    // expect: UnfencedWrite
    fun clear() = jdbc.update(CLEAR)

    // expect: UnfencedWrite
    fun emptyFromElsewhere(sku: String) = jdbc.update(StockSql.EMPTY, sku)

    @FencedWrite("inventory")
    fun move(sku: String, location: String, @FencingEpoch epoch: Long) = jdbc.update(MOVE, location, epoch, sku)

    @FencedWrite("inventory")
    fun reserve(sku: String, n: Int, @FencingEpoch epoch: Long) = jdbc.update(RESERVE, n, epoch, sku, epoch)

    // expect: UnfencedWrite
    fun reserveHere(sku: String, n: Int, epoch: Long) = jdbc.update(RESERVE, n, epoch, sku, epoch)

    @FencedWrite("inventory")
    fun fencedFromElsewhere(sku: String, @FencingEpoch epoch: Long) = jdbc.update(StockSql.FENCED_EMPTY, epoch, sku, epoch)

    fun count() = jdbc.queryForObject(StockSql.COUNT, Int::class.java)

    companion object {
        private const val CLEAR = "DELETE FROM inventory WHERE quantity = 0"

        // expect: MissingEpochPredicate
        private const val MOVE = "UPDATE inventory SET location = ?, writer_epoch = ? WHERE sku = ?"

        private const val RESERVE = "UPDATE inventory SET reserved = ?, writer_epoch = ? WHERE sku = ? AND writer_epoch < ?"
    }
}

abstract class InheritedStatements(protected val jdbc: JdbcTemplate) {
    companion object {
        const val MOVE_SHELF = "UPDATE inventory SET shelf = ?, writer_epoch = ? WHERE sku = ? AND writer_epoch < ?"
        const val DROP_SHELF = "DELETE FROM inventory WHERE shelf = ?"

        // expect: UnfencedWrite
        const val NOBODY_USES = "DELETE FROM inventory WHERE shelf IS NULL"
    }
}

const val LABEL = "UPDATE inventory SET label = ?, writer_epoch = ? "
const val UNLABEL = "UPDATE inventory SET label = '' WHERE sku = ?"

class InheritingWrites(jdbc: JdbcTemplate) : InheritedStatements(jdbc) {
    @FencedWrite("inventory")
    fun move(sku: String, shelf: String, @FencingEpoch epoch: Long) = jdbc.update(MOVE_SHELF, shelf, epoch, sku, epoch)

    @FencedWrite("inventory")
    fun label(sku: String, label: String, @FencingEpoch epoch: Long) = jdbc.update("$LABEL WHERE sku = ? AND writer_epoch < ?", label, epoch, sku, epoch)

    // expect: UnfencedWrite
    fun drop(shelf: String) = jdbc.update(DROP_SHELF, shelf)

    // expect: UnfencedWrite
    fun unlabel(sku: String) = jdbc.update(UNLABEL, sku)
}

/** Constants that are objects, and give back what they were made with. */
class MadeConstants(private val jdbc: JdbcTemplate) {
    enum class Table(val table: String) { INVENTORY("inventory"), REQUESTS("inventory_request") }

    enum class Log(val table: String) { MOVEMENTS("movement"), REQUESTS("inventory_request") }

    data class Queue(val name: String, val size: Int = 10)

    // expect: UnfencedWrite
    fun ofEnum() = jdbc.update("DELETE FROM ${Table.INVENTORY.table}")

    // expect: none
    fun ofAnotherEnum() = jdbc.update("DELETE FROM ${Table.REQUESTS.table}")

    // expect: UnfencedWrite
    fun ofAnyEnum(table: Table) = jdbc.update("DELETE FROM ${table.table}")

    // expect: none
    fun ofEachLog() = Log.entries.sumOf { jdbc.update("DELETE FROM ${it.table}") }

    // expect: UnfencedWrite
    fun ofRecord() = jdbc.update("DELETE FROM ${STOCK.name} WHERE sku = ?", "a")

    // expect: none
    fun ofAnotherRecord() = jdbc.update("DELETE FROM ${REQUESTS.name} WHERE sku = ?", "a")

    companion object {
        val REQUESTS = Queue("inventory_request")
        val STOCK = Queue("inventory")
    }
}
