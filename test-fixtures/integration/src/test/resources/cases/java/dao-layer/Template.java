package cases.daolayer;

import org.springframework.jdbc.core.JdbcTemplate;

/** An override puts text in front of what the base is given. */
class Template {

    static class Cleaner {
        protected final JdbcTemplate jdbc;

        Cleaner(JdbcTemplate jdbc) {
            this.jdbc = jdbc;
        }

        protected int run(String rest) {
            return jdbc.update("DELETE FROM request " + rest);
        }

        int clean() {
            return run("WHERE answered");
        }
    }

    static class StockCleaner extends Cleaner {
        StockCleaner(JdbcTemplate jdbc) {
            super(jdbc);
        }

        @Override
        protected int run(String rest) {
            // expect: UnfencedWrite
            return jdbc.update("DELETE FROM inventory " + rest);
        }
    }
}
