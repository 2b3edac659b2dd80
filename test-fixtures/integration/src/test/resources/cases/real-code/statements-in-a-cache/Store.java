package example;

import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;

class Store {
    private enum Query {
        COUNT("SELECT count(*) FROM %PREFIX%note"),
        CLEAR("DELETE FROM %PREFIX%note"),

        // expect: UnfencedWrite
        RESET("UPDATE inventory SET quantity = 0");

        private final String sql;

        Query(String sql) {
            this.sql = sql;
        }

        String getSql() {
            return sql;
        }
    }

    private final Map<Query, String> expanded = new HashMap<>();
    private final Map<String, String> supplied = new HashMap<>();
    private final Map<Query, String> open = new HashMap<>();
    String prefix;

    protected String query(Query base) {
        // expect: UnfencedWrite
        return expanded.computeIfAbsent(base, key -> key.getSql().replace("%PREFIX%", prefix));
    }

    protected String query(String name, Supplier<String> text) {
        return supplied.computeIfAbsent(name, key -> text.get().replace("%PREFIX%", prefix));
    }

    void override(Query query, String text) {
        open.put(query, text);
    }

    void run(Statement statement, String text) throws SQLException {
        // expect: none
        statement.execute(query(Query.COUNT));
        statement.execute(query(Query.CLEAR));
        statement.execute(query("all", () -> "SELECT * FROM %PREFIX%note"));

        // expect: UnverifiableSql
        statement.execute(query("given", () -> text));

        // expect: UnverifiableSql
        statement.execute(open.computeIfAbsent(Query.COUNT, key -> "SELECT count(*) FROM note"));
    }
}
