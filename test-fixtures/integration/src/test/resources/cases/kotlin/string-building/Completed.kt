package cases.text

import dev.fencing.annotations.FencedWrite
import dev.fencing.annotations.FencingEpoch
import org.springframework.jdbc.core.JdbcTemplate

/** What is known of a text whatever completes it is said once, where the text stands; the rest, where it is completed. */
class Completed(private val jdbc: JdbcTemplate) {
    fun cleanUp(skus: List<String>, tables: List<String>) {
        // expect: none
        sell(7)
        discontinue("a1")
        discontinue("a2")
        recall("a3")
        skus.forEach(::forget)
        tables.forEach(::empty)
        move(Shelf("a", 3))
    }

    // expect: UnfencedWrite
    private fun sell(order: Long) = jdbc.update("UPDATE inventory SET quantity = 0 WHERE sold_by = $order")

    // expect: UnfencedWrite
    private fun discontinue(sku: String) = jdbc.update("DELETE FROM inventory WHERE sku = '$sku'")

    // expect: UnfencedWrite
    fun recall(sku: String) = jdbc.update("DELETE FROM inventory WHERE sku LIKE '$sku%'")

    // expect: UnfencedWrite
    private fun forget(sku: String) = jdbc.update("DELETE FROM inventory WHERE sku = '$sku'")

    // expect: UnverifiableWrite
    private fun empty(table: String) = jdbc.update("DELETE FROM $table")

    // expect: UnfencedWrite
    private fun move(shelf: Shelf) = jdbc.update("UPDATE inventory SET shelf = 0 WHERE shelf = $shelf")

    fun clear() {
        // expect: UnfencedWrite
        truncate("inventory")

        truncate("price")
    }

    private fun truncate(table: String) = jdbc.execute("TRUNCATE TABLE $table")

    fun resetAll() {
        // expect: UnfencedWrite
        reset("inventory")

        reset("price")
    }

    private fun reset(table: String) = jdbc.execute(RESET.format(table))

    // expect: none
    @FencedWrite("inventory")
    fun reserve(sku: String, quantity: Int, @FencingEpoch epoch: Long) = set("reserved = $quantity", sku, epoch)

    private fun set(change: String, sku: String, epoch: Long) =
        jdbc.update("UPDATE inventory SET $change, writer_epoch = ? WHERE sku = ? AND writer_epoch < ?", epoch, sku, epoch)

    // expect: none
    @FencedWrite("inventory")
    fun sort(column: String, @FencingEpoch epoch: Long) =
        jdbc.update("UPDATE inventory SET $column = 0, writer_epoch = ? WHERE writer_epoch < ?", epoch, epoch)

    fun sorted(@FencingEpoch epoch: Long) = sort("position", epoch)

    data class Shelf(val hall: String, val number: Int)

    private companion object {
        const val RESET = "UPDATE %s SET quantity = 0 WHERE counted_at < now()"
    }
}

/** A statement that a method puts together and gives back is one statement, reported where its text stands. */
class GivenBack(private val jdbc: JdbcTemplate, table: String) {
    private val insert = insert(table)
    private val clear = clear(table, state = "sold")

    // expect: UnverifiableWrite
    private fun insert(table: String) = "INSERT INTO $table (sku, quantity) VALUES (?, ?)"

    // expect: UnverifiableWrite
    private fun clear(table: String, state: String) = "UPDATE %s SET quantity = 0 WHERE state = '%s'".format(table, state).onOneLine()

    private fun String.onOneLine() = replace(Regex("\\s+"), " ").trim()

    fun add(sku: String, quantity: Int) = jdbc.update(insert, sku, quantity)

    fun clear() = jdbc.update(clear)

    fun ofPrices() = jdbc.update(delete("price"))

    fun ofStock() = jdbc.update(delete("inventory"))

    // expect: UnfencedWrite
    private fun delete(table: String) = "DELETE FROM $table WHERE valid_until < now()"

    /** Here the method runs it as well, which is told where it is called. */
    fun logged() {
        // expect: UnfencedWrite
        val done = run("inventory")

        jdbc.queryForList("SELECT 1 FROM log WHERE text = ?", done)
    }

    private fun run(table: String): String {
        "DELETE FROM $table WHERE sku IS NULL".let { jdbc.update(it) }
        return "done"
    }

    // expect: none
    fun steps(schema: String, id: Long) = listOf(
        "1. stop the service",
        "2. then run: DELETE FROM $schema.inventory WHERE id <> $id;",
        "3. start it again",
    )
}
