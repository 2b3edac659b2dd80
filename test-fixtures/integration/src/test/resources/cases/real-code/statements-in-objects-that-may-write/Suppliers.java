package example;

import java.sql.SQLException;
import java.sql.Statement;

class Suppliers {
    record Request(int limit, String sql) {}

    static class Editable {
        private String sql;

        Editable(String sql) {
            this.sql = sql;
        }

        String getSql() {
            return sql;
        }

        void setSql(String sql) {
            this.sql = sql;
        }
    }

    interface Dialect {
        Request read();

        Request given(String text);

        Request clear();
    }

    static class Plain implements Dialect {
        public Request read() {
            String columns = "id, name";
            return new Request(1, "SELECT " + columns + " FROM supplier");
        }

        public Request given(String text) {
            return text.isEmpty() ? read() : new Request(1, text);
        }

        public Request clear() {
            // expect: UnfencedWrite
            return new Request(1, "DELETE FROM inventory");
        }
    }

    void run(Statement statement, Dialect dialect, Request other, String text) throws SQLException {
        // expect: none
        String sql = dialect.read().sql();
        statement.execute(sql);
        statement.execute(dialect.clear().sql());

        // expect: UnverifiableSql
        statement.execute(dialect.given(text).sql());

        // expect: UnverifiableSql
        statement.execute(other.sql());

        Editable editable = new Editable("SELECT id FROM supplier");
        editable.setSql(text);

        // expect: UnverifiableSql
        statement.execute(editable.getSql());
    }
}
