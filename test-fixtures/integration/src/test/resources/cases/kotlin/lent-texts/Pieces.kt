package cases.lenttexts

import org.springframework.jdbc.core.JdbcTemplate

/** Pieces that come together in another method. */
class Pieces(private val jdbc: JdbcTemplate) {

    // expect: UnfencedWrite
    fun clear() = run(of("DELETE"))

    private fun of(verb: String) = "$verb FROM inventory"

    private fun run(sql: String) {
        jdbc.update(sql)
    }

    abstract class Template {
        abstract val table: String

        // expect: UnverifiableWrite
        fun sql() = "DELETE FROM $table"
    }

    open class Base(val jdbc: JdbcTemplate) {
        open fun run(condition: String) = jdbc.update("DELETE FROM request WHERE $condition")
    }

    class Override(jdbc: JdbcTemplate) : Base(jdbc) {
        // expect: UnfencedWrite
        override fun run(condition: String) = jdbc.update("DELETE FROM inventory WHERE $condition")
    }
}

fun use(base: Pieces.Base) = base.run("quantity = 0")
