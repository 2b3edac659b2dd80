package example;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import liquibase.statement.SqlStatement;
import liquibase.statement.core.DeleteStatement;

class Tables {
    void run(Statement statement, String any) throws SQLException {
        // expect: none
        clear("supplier");
        touch(statement, "supplier");

        // expect: UnfencedWrite
        clear("inventory");

        // expect: UnfencedWrite
        touch(statement, "inventory");

        // expect: UnverifiableWrite
        touch(statement, any);

        touchWithSuffix(statement, "inven");
    }

    private SqlStatement clear(String table) {
        return new DeleteStatement(null, null, table);
    }

    private void touch(Statement statement, String table) throws SQLException {
        ResultSet rows = statement.executeQuery("SELECT * FROM " + table + " WHERE id > 0");
        rows.updateRow();
    }

    private void touchWithSuffix(Statement statement, String table) throws SQLException {
        ResultSet rows = statement.executeQuery("SELECT * FROM " + table + "tory");

        // expect: UnverifiableWrite
        rows.updateRow();
    }
}
