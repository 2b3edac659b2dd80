package cases.text;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;

/** A method that puts a schema or a prefix before a table's name gives that table, wherever its code is. */
class DecoratedTables extends TableNaming {

    void ofOthers(Connection con) throws SQLException {
        try (Statement statement = con.createStatement()) {
            // expect: none
            statement.executeUpdate("UPDATE " + getTableName("shipment") + " SET done = 1");

            String supplier = getTableName("supplier");
            statement.executeUpdate("DELETE FROM " + supplier + " WHERE closed = 1");

            String log = Schemas.inSchema("app", "inventory_log");
            statement.executeUpdate("DELETE FROM " + log);

            statement.executeUpdate("INSERT INTO " + quotedTable("carrier") + " (name) VALUES ('none')");
        }
    }

    void ofFenced(Connection con) throws SQLException {
        try (Statement statement = con.createStatement()) {
            // expect: UnfencedWrite
            statement.executeUpdate("UPDATE " + getTableName("inventory") + " SET quantity = 0");

            String stock = getTableName("inventory");

            // expect: UnfencedWrite
            statement.executeUpdate("DELETE FROM " + stock + " WHERE quantity = 0");

            // expect: UnfencedWrite
            statement.executeUpdate("DELETE FROM " + Schemas.inSchema("app", "inventory"));
        }
    }

    void behindPrefix(Connection con) throws SQLException {
        try (Statement statement = con.createStatement()) {
            // expect: UnverifiableWrite
            statement.executeUpdate("DELETE FROM " + installedTable("ventory"));

            // expect: none
            statement.executeUpdate("DELETE FROM " + getTableName("ventory"));
        }
    }

    void ofWhatever(Connection con, String kind) throws SQLException {
        try (Statement statement = con.createStatement()) {
            // expect: UnverifiableWrite
            statement.executeUpdate("DELETE FROM " + getTableName(kind));

            // expect: UnverifiableWrite
            statement.executeUpdate("DELETE FROM " + Schemas.chosen("shipment"));
        }
    }

    private String quotedTable(String name) {
        return Schemas.inSchema("app", name);
    }
}
