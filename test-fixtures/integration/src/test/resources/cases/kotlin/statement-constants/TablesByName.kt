package cases.statementconstants

import org.springframework.jdbc.core.JdbcTemplate

/** Tables that are called like the constants of an enum. */
class TablesByName(private val jdbc: JdbcTemplate) {

    enum class Table { INVENTORY, SHIPMENT }

    enum class Log {
        DELIVERY,
        RETURN;

        override fun toString(): String = System.getProperty(name)
    }

    // expect: UnfencedWrite
    fun clearStock() = jdbc.update("DELETE FROM ${Table.INVENTORY.name}")

    // expect: none
    fun clearShipments(schema: String) = jdbc.update("DELETE FROM $schema.${Table.SHIPMENT.name.lowercase()}")

    // expect: UnfencedWrite
    fun clearStock(below: Int) = jdbc.update("DELETE FROM ${Table.INVENTORY} WHERE quantity < ?", below)

    // expect: none
    fun clearShipments() = jdbc.update("DELETE FROM ${Table.SHIPMENT}")

    // expect: UnverifiableWrite
    fun clearDeliveries() = jdbc.update("DELETE FROM ${Log.DELIVERY}")

    /** Which one is only known at run time. */
    // expect: UnverifiableWrite
    fun clear(table: Table) = jdbc.update("DELETE FROM ${table.name}")
}
