import dev.fencing.annotations.*;
import org.springframework.jdbc.core.JdbcTemplate;

class Receivers {
    static JdbcTemplate jdbc;

    static class Base {
        String tableName() { return "notes"; }
        String condition() { return "created < ?"; }

        // expect: none
        @FencedWrite
        int purge(@FencingEpoch long epoch) {
            return jdbc.update("DELETE FROM " + tableName() + " WHERE " + condition(), epoch);
        }

        // expect: UnfencedWrite
        int clear() {
            return jdbc.update("DELETE FROM " + tableName());
        }
    }

    static class Stock extends Base {
        @Override String tableName() { return "inventory"; }
        @Override String condition() { return "writer_epoch < ?"; }
    }

    abstract static class Dao<T> {
        private final String table;

        Dao(String table) { this.table = table; }

        // expect: none
        int delete(T id) {
            return jdbc.update("DELETE FROM " + table + " WHERE id = ?", id);
        }
    }

    static class Notes extends Dao<Long> {
        Notes() { super("notes"); }
    }
}
