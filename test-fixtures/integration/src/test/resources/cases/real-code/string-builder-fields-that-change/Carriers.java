package example;

import java.sql.SQLException;
import java.sql.Statement;

class Carriers {
    private final StringBuilder filtered = new StringBuilder("SELECT id FROM carrier");
    private final StringBuilder cleared = new StringBuilder("SELECT id FROM carrier");
    private final StringBuilder lent = new StringBuilder("SELECT id FROM carrier");
    private final StringBuilder empty = new StringBuilder();
    private StringBuilder replaced = new StringBuilder("SELECT id FROM carrier");

    void change(String text) {
        filtered.append(" WHERE ").append(text);
        cleared.setLength(0);
        cleared.append(text);
        empty.append(text);
        replaced = new StringBuilder(text);
    }

    StringBuilder lend() {
        return lent.append(" ");
    }

    void run(Statement statement) throws SQLException {
        // expect: none
        statement.execute(filtered.toString());

        // expect: UnverifiableSql
        statement.execute(cleared.toString());

        // expect: UnverifiableSql
        statement.execute(lent.toString());

        // expect: UnverifiableSql
        statement.execute(empty.toString());

        // expect: UnverifiableSql
        statement.execute(replaced.toString());
    }
}
