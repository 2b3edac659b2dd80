package cases.text

import java.sql.Connection
import org.springframework.jdbc.core.JdbcTemplate

class Appended {
    // expect: UnfencedWrite
    private var sql = "DELETE FROM "

    init {
        sql += "inventory"
    }

    fun run(con: Connection) = con.createStatement().use { it.executeUpdate(sql) }
}

class AppendedToThis(all: Boolean) {
    // expect: UnfencedWrite
    private var sql = "UPDATE inventory"

    init {
        sql += " SET quantity = 0"
        if (!all) sql += " WHERE quantity < 0"
    }

    fun run(con: Connection) = con.createStatement().use { it.executeUpdate(sql) }
}

class Holder(var text: String? = null)

class FromAnother(other: Holder) {
    private val sql = other.text

    // expect: UnverifiableSql
    fun run(con: Connection) = con.createStatement().use { it.executeUpdate(sql) }
}

fun Holder.fill() {
    // expect: UnfencedWrite
    text = "DELETE FROM inventory WHERE quantity = 0"
}

/** Assigned and never read here; a variable elsewhere has its name. */
class NeverRead {
    private var sql: String? = null

    fun prepare() {
        // expect: UnfencedWrite
        sql = "DELETE FROM inventory WHERE quantity = 0"
    }
}

fun length(sql: String) = sql.length

/** Text that is asked of another object's field. */
object OtherObjects {
    class Statements {
        internal val clear = "DELETE FROM inventory WHERE quantity = 0"
    }

    // expect: UnfencedWrite
    fun nested(con: Connection, statements: Statements) = con.createStatement().use { it.executeUpdate(statements.clear) }

    class Shared {
        val clear = "DELETE FROM inventory WHERE quantity = 1"
    }

    // expect: UnfencedWrite
    fun shared(run: (String) -> Unit, statements: Shared) = run(statements.clear)

    class Growing {
        // expect: UnfencedWrite
        private var sql = "DELETE FROM "

        fun append(run: (String) -> Unit) {
            sql += "inventory WHERE quantity = 2"
            run(sql)
        }
    }

    class Appending {
        // expect: UnfencedWrite
        private val sql = StringBuilder("DELETE FROM ")

        fun append(run: (String) -> Unit) {
            sql.append("inventory WHERE quantity = 2")
            run("$sql")
        }
    }

    class NeverRead {
        private lateinit var statement: String

        fun prepare() {
            // expect: UnfencedWrite
            statement = "DELETE FROM inventory WHERE quantity = 0"
        }
    }

    class NeverReadAtFirst {
        // expect: UnfencedWrite
        private var sql = "DELETE FROM inventory WHERE quantity = 0"
    }
}

/** Statements that are kept as patterns, and filled in when the name of the table is known. */
class Patterns(private val jdbc: JdbcTemplate) {
    // expect: UnverifiableWrite
    private var clear = """
    UPDATE %sINVENTORY
    SET quantity = 0
    WHERE sku = ?
    """.trimIndent()

    // expect: none
    private var close = "UPDATE %sWAREHOUSE SET closed = TRUE WHERE id = ?"

    var prefix = "APP_"
    set(value) {
        field = value
        clear = clear.format(value)
        close = close.format(value)
    }

    // expect: none
    fun clear(sku: String) = jdbc.update(clear, sku)

    // expect: none
    fun close(id: Long) = jdbc.update(close, id)

    // expect: UnverifiableWrite
    fun insertText() = Setting("statements.insert", byDefault = "INSERT INTO %s(sku, quantity) VALUES (?, ?)")

    data class Setting(val name: String, val byDefault: String)
}
