package cases.statementconstants

import dev.fencing.annotations.FencedWrite
import dev.fencing.runtime.Execution
import dev.fencing.runtime.FencedRows
import dev.fencing.runtime.FencedStatement
import dev.fencing.runtime.FencingToken
import java.sql.Connection

/** Statements that a private constant holds ready. They belong to the methods that use them. */
class StockStatements {

    @FencedWrite("inventory")
    fun setQuantity(con: Connection, sku: String, quantity: Int, token: FencingToken) {
        SET_QUANTITY
            .bind(token)
            .set("quantity", quantity)
            .set("sku", sku)
            .execute(con)
            .orThrow()
    }

    @FencedWrite("inventory")
    fun setQuantityIn(con: Connection, sku: String, quantity: Int, execution: Execution) {
        StockStatements.SET_QUANTITY
            .bind(execution)
            .set("quantity", quantity)
            .set("sku", sku)
            .execute(con)
            .orThrow()
    }

    @FencedWrite("inventory")
    fun overwrite(con: Connection, sku: String, quantity: Int, token: FencingToken) {
        ANY_TIME.bind(token).set("quantity", quantity).set("sku", sku).execute(con).orThrow()
    }

    @FencedWrite("inventory")
    fun discontinue(con: Connection, sku: String, token: FencingToken) {
        FROM_ANYWHERE.bind(token).set("sku", sku).execute(con).orThrow()
    }

    fun discontinueAll(con: Connection, skus: Iterable<String>, token: FencingToken) =
        skus.forEach { FROM_ANYWHERE.bind(token).set("sku", it).execute(con).orThrow() }

    companion object {
        private val SET_QUANTITY = FencedStatement.update(
            """
            UPDATE inventory
               SET quantity = :quantity, writer_epoch = :epoch
             WHERE sku = :sku AND writer_epoch < :epoch
            """.trimIndent(),
            FencedRows.of("inventory").sharedCounter("job_epoch").where("sku = :sku"),
        )

        private val ANY_TIME = FencedStatement.update(
            // expect: MissingEpochPredicate
            "UPDATE inventory SET quantity = :quantity, writer_epoch = :epoch WHERE sku = :sku",

            FencedRows.of("inventory").sharedCounter("job_epoch").where("sku = :sku"),
        )

        private val FROM_ANYWHERE = FencedStatement.delete(
            // expect: UnfencedWrite
            "DELETE FROM inventory WHERE sku = :sku AND writer_epoch < :epoch",

            FencedRows.of("inventory").sharedCounter("job_epoch").where("sku = :sku"),
        )

        private val USED_BY_NOBODY = FencedStatement.delete(
            // expect: UnfencedWrite
            "DELETE FROM inventory WHERE sku = :sku AND writer_epoch < :epoch",

            FencedRows.of("inventory").sharedCounter("job_epoch").where("sku = :sku"),
        )
    }
}
