package warehouse;

import dev.fencing.annotations.FencedWrite;
import dev.fencing.annotations.FencingEpoch;
import java.util.Objects;
import org.springframework.jdbc.core.JdbcTemplate;

class Receivers {

    abstract static class Base<T> {
        protected JdbcTemplate jdbc;

        protected abstract String tableName();

        // expect: none
        @FencedWrite("stock")
        int remove(long id, @FencingEpoch long epoch) {
            return jdbc.update(
                    String.format("DELETE FROM %s WHERE id = ? AND writer_epoch < ?", tableName()),
                    id,
                    epoch);
        }

        // expect: UnfencedWrite
        int purge() {
            return jdbc.update("DELETE FROM " + tableName());
        }
    }

    static class Stock extends Base<String> {
        private static final String TABLE = "stock";

        @Override
        protected String tableName() {
            return TABLE;
        }
    }

    static class Audit extends Base<Long> {
        @Override
        protected String tableName() {
            return "audit";
        }
    }

    abstract static class Log {
        private final JdbcTemplate jdbc;
        private final String table;

        Log(JdbcTemplate jdbc, String table) {
            this.jdbc = jdbc;
            this.table = Objects.requireNonNull(table);
        }

        // expect: none
        int purge() {
            return jdbc.update("DELETE FROM " + table);
        }
    }

    static class AccessLog extends Log {
        AccessLog(JdbcTemplate jdbc) {
            super(jdbc, "access_log");
        }
    }

    abstract static class Archive {
        private final String table;
        private JdbcTemplate jdbc;

        Archive(String table) {
            this.table = table;
        }

        // expect: none
        int purge() {
            return jdbc.update("DELETE FROM " + table);
        }
    }

    abstract static class DatedArchive extends Archive {
        DatedArchive(String table) {
            super(table);
        }
    }

    static class MailArchive extends DatedArchive {
        MailArchive() {
            super("mail");
        }
    }

    interface Purgeable {
        String table();

        JdbcTemplate jdbc();

        // expect: none
        default int purge() {
            return jdbc().update("DELETE FROM " + table());
        }
    }

    record Sessions(JdbcTemplate jdbc) implements Purgeable {
        @Override
        public String table() {
            return "sessions";
        }
    }

    record Runner(JdbcTemplate jdbc) {
        int run(@dev.fencing.annotations.ExecutesSql String sql) {
            return jdbc.update(sql);
        }
    }

    // expect: UnfencedWrite
    int throughNewRecord(JdbcTemplate jdbc) {
        return new Runner(jdbc).run("DELETE FROM stock");
    }
}
