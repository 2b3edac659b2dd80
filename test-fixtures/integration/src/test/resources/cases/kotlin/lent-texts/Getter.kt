package cases.lenttexts

import org.springframework.jdbc.core.JdbcTemplate

class Getter(private val jdbc: JdbcTemplate) {

    class Statements {
        val clear = "DELETE FROM request WHERE answered"

        val drop: String
            // expect: UnfencedWrite
            get() = "DELETE FROM inventory WHERE sku = ?"
    }

    private val statements = Statements()

    fun clear() = jdbc.update(statements.clear)

    fun drop(sku: String) = jdbc.update(statements.drop, sku)

    fun other(statements: OtherStatements, sku: String) = jdbc.update(statements.drop, sku) + jdbc.update(statements.clear())
}
