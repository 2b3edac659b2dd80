package cases.implementations;

import dev.fencing.annotations.FencedWrite;
import dev.fencing.runtime.FencingToken;
import org.springframework.jdbc.core.JdbcTemplate;

/** A statement that each heir of a class gives is judged where it is written, and its run by all of them. */
class Cleanups {

    abstract static class Cleanup {
        private final JdbcTemplate jdbc;

        Cleanup(JdbcTemplate jdbc) {
            this.jdbc = jdbc;
        }

        protected abstract String sql();

        int run() {
            return jdbc.update(sql());
        }
    }

    static class Requests extends Cleanup {
        Requests(JdbcTemplate jdbc) {
            super(jdbc);
        }

        @Override
        protected String sql() {
            return "DELETE FROM request WHERE answered";
        }
    }

    static class Orders extends Cleanup {
        Orders(JdbcTemplate jdbc) {
            super(jdbc);
        }

        @Override
        protected String sql() {
            return "DELETE FROM orders WHERE closed";
        }
    }

    Cleanup anonymous(JdbcTemplate jdbc) {
        return new Cleanup(jdbc) {
            @Override
            protected String sql() {
                return "DELETE FROM log";
            }
        };
    }

    abstract static class Write {
        private final JdbcTemplate jdbc;

        Write(JdbcTemplate jdbc) {
            this.jdbc = jdbc;
        }

        abstract String statement();

        @FencedWrite("inventory")
        int run(String sku, FencingToken token) {
            return jdbc.update(statement(), sku, token.epoch());
        }
    }

    static class Drop extends Write {
        Drop(JdbcTemplate jdbc) {
            super(jdbc);
        }

        @Override
        String statement() {
            return "DELETE FROM inventory WHERE sku = ? AND writer_epoch < ?";
        }
    }

    /** One of them is not known. */
    abstract static class Open {
        private final JdbcTemplate jdbc;

        Open(JdbcTemplate jdbc) {
            this.jdbc = jdbc;
        }

        abstract String text();

        int run() {
            // expect: UnverifiableSql
            return jdbc.update(text());
        }
    }

    static class Known extends Open {
        Known(JdbcTemplate jdbc) {
            super(jdbc);
        }

        @Override
        String text() {
            return "DELETE FROM log";
        }
    }

    static class Given extends Open {
        private final String text;

        Given(JdbcTemplate jdbc, String text) {
            super(jdbc);
            this.text = text;
        }

        @Override
        String text() {
            return text;
        }
    }

    /** One of them may not be run, so that the others do not speak for it. */
    abstract static class Wrong {
        abstract String wrong();

        int run(JdbcTemplate jdbc) {
            // expect: UnverifiableSql
            return jdbc.update(wrong());
        }
    }

    static class WrongOne extends Wrong {
        @Override
        String wrong() {
            // expect: UnfencedWrite
            return "DELETE FROM inventory WHERE quantity = 0";
        }
    }
}
