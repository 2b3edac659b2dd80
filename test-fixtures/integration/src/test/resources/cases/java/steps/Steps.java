package cases.steps;

import org.springframework.jdbc.core.JdbcTemplate;

/** Statements of an interface that an enum, a record and a class without a name implement, and no lambda. */
class Steps {

    interface Step {
        String query();
    }

    enum Usual implements Step {
        LOG {
            @Override
            public String query() {
                return "DELETE FROM log";
            }
        },
        ORDERS {
            @Override
            public String query() {
                return "DELETE FROM orders WHERE closed";
            }
        }
    }

    record Requests(boolean all) implements Step {
        @Override
        public String query() {
            return all ? "DELETE FROM request" : "DELETE FROM request WHERE answered";
        }
    }

    int run(JdbcTemplate jdbc, Step step) {
        return jdbc.update(step.query());
    }

    int runAll(JdbcTemplate jdbc) {
        int rows = run(jdbc, new Requests(true));
        for (Step step : Usual.values()) {
            rows += run(jdbc, step);
        }
        return rows + run(jdbc, new Step() {
            @Override
            public String query() {
                return "DELETE FROM price";
            }
        });
    }
}
