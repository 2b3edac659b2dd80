package example;

import java.sql.SQLException;
import java.sql.Statement;

abstract class Migration {
    protected abstract String qualifiedTable(String name);

    void run(Statement statement, String any) throws SQLException {
        // expect: none
        reset(statement, "supplier");

        // expect: UnverifiableWrite
        reset(statement, any);

        // expect: UnfencedWrite
        reset(statement, "inventory");
    }

    protected abstract String sqlForTable(String name);

    void whole(Statement statement) throws SQLException {
        runFor(statement, "inventory");
    }

    private void runFor(Statement statement, String name) throws SQLException {
        // expect: UnverifiableSql
        statement.executeUpdate(sqlForTable(name));
    }

    private void reset(Statement statement, String name) throws SQLException {
        String table = qualifiedTable(name);
        statement.executeUpdate("UPDATE " + table + " SET owner = NULL");
    }
}
