package cases.statementconstants;

import org.springframework.jdbc.core.JdbcTemplate;

/** Tables that are called like the constants of an enum. */
class TablesByName {

    enum Table {
        INVENTORY,
        SHIPMENT
    }

    enum Log {
        DELIVERY,
        RETURN;

        @Override
        public String toString() {
            return System.getProperty(name());
        }
    }

    private final JdbcTemplate jdbc;

    TablesByName(JdbcTemplate jdbc) {
        this.jdbc = jdbc;
    }

    // expect: UnfencedWrite
    void clearStock() {
        jdbc.update("DELETE FROM " + Table.INVENTORY.name());
    }

    // expect: none
    void clearShipments(String schema) {
        jdbc.update("DELETE FROM " + schema + "." + Table.SHIPMENT.name().toLowerCase());
    }

    // expect: UnfencedWrite
    void clearStock(int below) {
        jdbc.update("DELETE FROM " + Table.INVENTORY + " WHERE quantity < ?", below);
    }

    // expect: none
    void clearShipments() {
        jdbc.update("DELETE FROM " + Table.SHIPMENT);
    }

    // expect: UnverifiableWrite
    void clearDeliveries() {
        jdbc.update("DELETE FROM " + Log.DELIVERY);
    }

    /** Which one is only known at run time. */
    // expect: UnverifiableWrite
    void clear(Table table) {
        jdbc.update("DELETE FROM " + table.name());
    }
}
