package cases.lenttexts;

import dev.fencing.annotations.FencedWrite;
import dev.fencing.runtime.FencingToken;
import org.springframework.jdbc.core.JdbcTemplate;

/** Pieces that come together in another method. */
class Pieces {

    private final JdbcTemplate jdbc;

    Pieces(JdbcTemplate jdbc) {
        this.jdbc = jdbc;
    }

    void clear() {
        // expect: UnfencedWrite
        run(of("DELETE"));
    }

    private static String of(String verb) {
        return verb + " FROM inventory";
    }

    private void run(String sql) {
        jdbc.update(sql);
    }

    abstract static class Template {
        abstract String table();

        String sql() {
            // expect: UnverifiableWrite
            return "DELETE FROM " + table();
        }
    }

    static class Base {
        final JdbcTemplate jdbc;

        Base(JdbcTemplate jdbc) {
            this.jdbc = jdbc;
        }

        int run(String condition) {
            return jdbc.update("DELETE FROM request WHERE " + condition);
        }
    }

    static class Override extends Base {
        Override(JdbcTemplate jdbc) {
            super(jdbc);
        }

        @java.lang.Override
        int run(String condition) {
            // expect: UnfencedWrite
            return jdbc.update("DELETE FROM inventory WHERE " + condition);
        }
    }

    static int use(Base base) {
        return base.run("quantity = 0");
    }
}
