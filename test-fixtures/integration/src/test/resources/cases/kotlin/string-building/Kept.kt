package cases.text

import dev.fencing.annotations.FencedWrite
import dev.fencing.annotations.FencingEpoch
import org.springframework.jdbc.core.JdbcTemplate

/** Text that is kept somewhere first: reported where it is written. */
class Holders {
    data class Step(val name: String, val sql: String)

    enum class Cleanup(private val text: String) {
        // expect: UnfencedWrite
        STOCK("DELETE FROM inventory WHERE quantity = 0"),

        // expect: none
        REQUESTS("DELETE FROM inventory_request WHERE answered"),
    }

    // expect: UnfencedWrite
    fun step() = Step(name = "clear", sql = "UPDATE inventory SET quantity = 0")

    // expect: none
    fun steps() = listOf(Step("Update inventory", "UPDATE price SET amount = 0"), Step("inventory", "SELECT count(*) FROM inventory"))

    // expect: UnfencedWrite
    fun byName() = mapOf("clear" to "UPDATE inventory SET quantity = 0", "prices" to "UPDATE price SET amount = 0")

    // expect: UnfencedWrite
    fun later(jdbc: JdbcTemplate) = { jdbc.execute("DELETE FROM inventory") }
}

private val NIGHTLY = listOf("DELETE FROM price WHERE amount = 0", "UPDATE supplier SET checked = true WHERE id > 0")
private val FENCED = listOf("UPDATE inventory SET quantity = 0, writer_epoch = ? WHERE sku = ? AND writer_epoch < ?")

/** Statements that objects keep are judged where they are written; running them is said nothing of. */
class KeptStatements(private val jdbc: JdbcTemplate) {
    enum class Cleaning(val sql: String) {
        PRICES("DELETE FROM price WHERE valid_until < now()"),

        // expect: UnfencedWrite
        STOCK("DELETE FROM inventory WHERE quantity = 0"),
    }

    enum class Expiry(private val sql: String) {
        // expect: UnverifiableWrite
        PLAIN("DELETE FROM {{table}} WHERE valid_until < ?"),

        // expect: UnverifiableWrite
        LIMITED("DELETE FROM @table@ WHERE valid_until < ? LIMIT 100"),

        QUERY("SELECT count(*) FROM {{table}} WHERE valid_until < ?"),
        PRICES("DELETE FROM {{schema}}.price WHERE valid_until < ?"),
    }

    // expect: UnfencedWrite
    private val weekly = arrayOf("DELETE FROM price WHERE amount < 0", "DELETE FROM inventory WHERE sku = 'old'")

    fun one() {
        // expect: none
        jdbc.update(Cleaning.PRICES.sql)
        jdbc.update(Cleaning.STOCK.sql)
    }

    // expect: none
    fun any(cleaning: Cleaning) = jdbc.execute(cleaning.sql)

    // expect: none
    fun all() = Cleaning.entries.forEach { jdbc.execute(it.sql) }

    fun listed() {
        // expect: none
        for (sql in NIGHTLY) jdbc.execute(sql)
        NIGHTLY.forEach { jdbc.execute(it) }
        NIGHTLY.forEach(jdbc::execute)
        jdbc.execute(NIGHTLY.first())
    }

    fun inArray() {
        // expect: none
        for (sql in weekly) jdbc.execute(sql)
        jdbc.execute(weekly[0])
        jdbc.batchUpdate(*weekly)
    }

    // expect: UnverifiableSql
    fun given(statements: List<String>) = statements.forEach { jdbc.execute(it) }

    // expect: none
    @FencedWrite("inventory")
    fun byClaim(sku: String, @FencingEpoch epoch: Long) = jdbc.update(FENCED[0], epoch, sku, epoch)

    // expect: EpochNotFromClaim
    @FencedWrite("inventory")
    fun byClock(sku: String, @FencingEpoch epoch: Long) = jdbc.update(FENCED[0], System.nanoTime(), sku, System.nanoTime())

    @FencedWrite("inventory")
    fun dropped(sku: String, @FencingEpoch epoch: Long) {
        // expect: FencedResultIgnored
        jdbc.update(FENCED[0], epoch, sku, epoch)
    }
}
