package cases.text;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;

/** Fields that come by their text piece by piece. */
class GrownFields {

    /** Begun in the field, ended in the constructor. */
    static class Appended {
        // expect: UnfencedWrite
        private String sql = "DELETE FROM ";

        Appended() {
            sql += "inventory";
        }

        void run(Connection con) throws SQLException {
            try (Statement statement = con.createStatement()) {
                statement.executeUpdate(sql);
            }
        }
    }

    static class AppendedToThis {
        private String sql;

        AppendedToThis(boolean all) {
            // expect: UnfencedWrite
            this.sql = "UPDATE inventory";

            this.sql += " SET quantity = 0";
            if (!all) {
                this.sql += " WHERE quantity < 0";
            }
        }

        void run(Connection con) throws SQLException {
            try (Statement statement = con.createStatement()) {
                statement.executeUpdate(this.sql);
            }
        }
    }

    /** The text of another object. */
    static class Holder {
        String text;
    }

    static class FromAnother {
        private final String sql;

        FromAnother(Holder other) {
            this.sql = other.text;
        }

        void run(Connection con) throws SQLException {
            try (Statement statement = con.createStatement()) {
                // expect: UnverifiableSql
                statement.executeUpdate(sql);
            }
        }
    }

    static void fill(Holder holder) {
        // expect: UnfencedWrite
        holder.text = "DELETE FROM inventory WHERE quantity = 0";
    }

    /** Assigned and never read here; a variable elsewhere has its name. */
    static class NeverRead {
        private String sql;

        void prepare() {
            // expect: UnfencedWrite
            sql = "DELETE FROM inventory WHERE quantity = 0";
        }
    }

    static int length(String sql) {
        return sql.length();
    }
}
