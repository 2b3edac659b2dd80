package cases.text

import org.springframework.jdbc.core.JdbcTemplate

/** However the text is put together, it is the same write. */
class Assembled(private val jdbc: JdbcTemplate) {
    fun plus(sku: String) {
        // expect: UnfencedWrite
        var sql = "UPDATE inventory "
        sql += "SET quantity = 0 "
        sql += "WHERE sku = ?"
        jdbc.update(sql, sku)
    }

    fun builder(sku: String, onlyEmpty: Boolean = false) {
        // expect: UnfencedWrite
        val sql = buildString {
            append("DELETE FROM inventory")
            append(" WHERE sku = ?")
            if (onlyEmpty) append(" AND quantity = 0")
        }
        jdbc.update(sql, sku)
    }

    // expect: UnfencedWrite
    fun format(n: Int) = jdbc.update("UPDATE inventory SET quantity = %d".format(n))

    // expect: UnfencedWrite
    fun formatted(location: String) = jdbc.update("UPDATE %s SET quantity = 0 WHERE location = '%s'".format("inventory", location))

    // expect: UnfencedWrite
    fun joined() = jdbc.update(listOf("DELETE", "FROM", "inventory").joinToString(" "))

    // expect: UnfencedWrite
    fun concat(sku: String) = jdbc.update("UPDATE inventory SET quantity = 0".plus(" WHERE sku = ?"), sku)

    // expect: UnfencedWrite
    fun ternary(stock: Boolean) = jdbc.update(if (stock) "UPDATE inventory SET quantity = 0" else "UPDATE price SET amount = 0")

    fun chosen(what: Int) {
        // expect: UnfencedWrite
        val sql = when (what) {
            1 -> "DELETE FROM price"
            2 -> "DELETE FROM inventory"
            else -> "DELETE FROM supplier"
        }
        jdbc.update(sql)
    }

    // expect: UnfencedWrite
    fun textBlock(sku: String) = jdbc.update(
        """
        |UPDATE inventory   -- the whole shelf
        |SET quantity = 0
        |WHERE sku = ?
        """.trimMargin(),
        sku,
    )

    // expect: UnfencedWrite
    fun helper(sku: String) = run("UPDATE inventory SET quantity = 0 WHERE sku = ?", sku)

    // expect: none
    fun helperElsewhere(sku: String) = run("UPDATE price SET amount = 0 WHERE sku = ?", sku)

    private fun run(sql: String, vararg args: Any) = jdbc.update(sql, *args)
}

/** Assembled text that writes other tables, or nothing. Nothing here is a finding. */
class NotAssembled(private val jdbc: JdbcTemplate) {
    fun search(name: String?, min: Int?): List<String> {
        val sql = buildString {
            append("SELECT sku FROM inventory WHERE 1 = 1")
            name?.let { append(" AND name LIKE ?") }
            min?.let { append(" AND quantity >= ?") }
        }
        return jdbc.queryForList(sql, String::class.java, *listOfNotNull<Any>(name?.plus("%"), min).toTypedArray())
    }

    fun year(year: Int) = jdbc.update("DELETE FROM inventory_%d WHERE quantity = 0".format(year))

    fun which(prices: Boolean) = jdbc.update("DELETE FROM ${if (prices) "price" else "price_history"} WHERE sku IS NULL")

    fun headline(who: String): String {
        var text = "Update "
        text += "inventory "
        text += "of $who"
        return text
    }

    fun url(base: String, sku: String) = listOf(base, "inventory", "update", sku).joinToString("/")
}
