package example;

import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;

class Owners {
    private static final List<String> NOTES = List.of("supplier_note", "carrier_note");

    interface Names {
        void fill(String[] names);
    }

    void notes(Statement statement, int index) throws SQLException {
        // expect: none
        assign(statement, NOTES.get(index));
        for (String table : NOTES) {
            assign(statement, table);
        }
    }

    void stock(Statement statement) throws SQLException {
        String[] tables = {"supplier_note", "inventory"};
        for (int i = 0; i < tables.length; i++) {
            // expect: UnfencedWrite
            assign(statement, tables[i]);
        }
    }

    void filled(Statement statement, Names names, int index) throws SQLException {
        String[] tables = {"supplier_note", "carrier_note"};
        names.fill(tables);

        // expect: UnverifiableWrite
        assign(statement, tables[index]);
    }

    void replaced(Statement statement, String other, int index) throws SQLException {
        String[] tables = {"supplier_note", "carrier_note"};
        tables[index] = other;

        // expect: UnverifiableWrite
        assign(statement, tables[index]);
    }

    private void assign(Statement statement, String table) throws SQLException {
        statement.executeUpdate("UPDATE " + table + " SET owner = 'shop' WHERE owner IS NULL");
    }
}
