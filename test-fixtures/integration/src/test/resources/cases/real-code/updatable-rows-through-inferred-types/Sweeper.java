package example;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import javax.sql.DataSource;

class Sweeper {
    void prepared(DataSource source) throws SQLException {
        try (var connection = source.getConnection();
                var statement = connection.prepareStatement(
                        "SELECT * FROM inventory", ResultSet.TYPE_FORWARD_ONLY, ResultSet.CONCUR_UPDATABLE);
                var rows = statement.executeQuery()) {
            rows.next();

            // expect: UnfencedWrite
            rows.updateRow();
        }
    }

    void fetched(Connection connection, String query) throws SQLException {
        var statement = connection.createStatement(ResultSet.TYPE_FORWARD_ONLY, ResultSet.CONCUR_UPDATABLE);
        statement.execute("SELECT * FROM inventory");
        var rows = statement.getResultSet();

        // expect: UnverifiableWrite
        rows.insertRow();
    }

    void other(Connection connection) throws SQLException {
        var statement = connection.createStatement(ResultSet.TYPE_FORWARD_ONLY, ResultSet.CONCUR_UPDATABLE);
        var rows = statement.executeQuery("SELECT * FROM supplier");

        // expect: none
        rows.deleteRow();
    }
}
