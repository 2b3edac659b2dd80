package cases.text;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.function.Consumer;

/** Text that is asked of another object's field. */
class OtherObjects {

    static class Statements {
        private final String clear = "DELETE FROM inventory WHERE quantity = 0";
    }

    static void nested(Connection con, Statements statements) throws SQLException {
        try (Statement statement = con.createStatement()) {
            // expect: UnfencedWrite
            statement.executeUpdate(statements.clear);
        }
    }

    static class Shared {
        public final String clear = "DELETE FROM inventory WHERE quantity = 1";
    }

    static void shared(Consumer<String> run, Shared statements) {
        // expect: UnfencedWrite
        run.accept(statements.clear);
    }

    static class Growing {
        // expect: UnfencedWrite
        private String sql = "DELETE FROM ";

        void append(Consumer<String> run) {
            this.sql += "inventory WHERE quantity = 2";
            run.accept(sql);
        }
    }

    static class Appending {
        // expect: UnfencedWrite
        private final StringBuilder sql = new StringBuilder("DELETE FROM ");

        void append(Consumer<String> run) {
            sql.append("inventory WHERE quantity = 2");
            run.accept(sql.toString());
        }
    }

    static class NeverRead {
        private String statement;

        void prepare() {
            // expect: UnfencedWrite
            statement = "DELETE FROM inventory WHERE quantity = 0";
        }
    }

    static class NeverReadAtFirst {
        // expect: UnfencedWrite
        private String sql = "DELETE FROM inventory WHERE quantity = 0";
    }
}
