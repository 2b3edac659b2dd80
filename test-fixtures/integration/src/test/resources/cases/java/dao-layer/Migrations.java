package cases.daolayer;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;

/** A small schema helper of long ago. */
class Migrations {

    private static final List<String> STEPS = List.of(
            "CREATE TABLE request (sku VARCHAR(20), answered BOOLEAN)",
            "CREATE INDEX request_sku ON request (sku)");

    private static final String[] REPAIRS = {
        "DELETE FROM request WHERE sku IS NULL",
        // expect: UnfencedWrite
        "UPDATE inventory SET quantity = 0 WHERE quantity < 0",
    };

    void migrate(Connection con) throws SQLException {
        try (Statement statement = con.createStatement()) {
            for (String step : STEPS) {
                statement.execute(step);
            }
        }
    }

    void repair(Connection con) throws SQLException {
        try (Statement statement = con.createStatement()) {
            for (int i = 0; i < REPAIRS.length; i++) {
                statement.addBatch(REPAIRS[i]);
            }
            statement.executeBatch();
        }
    }
}
