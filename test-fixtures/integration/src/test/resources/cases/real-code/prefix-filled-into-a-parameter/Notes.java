package example;

import java.sql.SQLException;
import java.sql.Statement;

class Notes extends Base {
    void run(Statement statement, String text) throws SQLException {
        // expect: none
        store(statement, "UPDATE %PREFIX%note SET body = ''");

        // expect: UnverifiableWrite
        store(statement, "UPDATE %PREFIX%tory SET quantity = 0");

        // expect: UnverifiableSql
        store(statement, text);

        storeElsewhere(statement, "DELETE FROM supplier");
    }

    private void store(Statement statement, String sql) throws SQLException {
        statement.execute(query(sql));
    }

    private void storeElsewhere(Statement statement, String sql) throws SQLException {
        // expect: UnverifiableSql
        statement.execute(redirected(sql));
    }
}
