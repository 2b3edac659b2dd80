package cases.text;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;

/** {@code $table$} looks as PostgreSQL's quotes begin; a template puts a name in its place. */
class TemplateMarks {

    void filledIn(Connection con, String table) throws SQLException {
        try (Statement statement = con.createStatement()) {
            // expect: UnverifiableWrite
            statement.executeUpdate("DELETE FROM $table$ WHERE quantity = 0".replace("$table$", table));

            // expect: UnverifiableWrite
            statement.executeUpdate("UPDATE $table$ SET quantity = (SELECT min(quantity) FROM $table$)");

            // expect: UnfencedWrite
            statement.executeUpdate("UPDATE $schema$.inventory SET quantity = 0");

            // expect: none
            statement.executeUpdate("UPDATE $schema$.shipment SET done = 1");
        }
    }

    void quoted(Connection con) throws SQLException {
        try (Statement statement = con.createStatement()) {
            // expect: none
            statement.executeUpdate("UPDATE shipment SET note = $note$ DELETE FROM inventory $note$");
        }
    }
}
