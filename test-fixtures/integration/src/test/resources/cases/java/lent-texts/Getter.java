package cases.lenttexts;

import org.springframework.jdbc.core.JdbcTemplate;

class Getter {

    static class Statements {
        private final String clear = "DELETE FROM request WHERE answered";

        String getClear() {
            return clear;
        }

        String getDrop() {
            // expect: UnfencedWrite
            return "DELETE FROM inventory WHERE sku = ?";
        }
    }

    private final JdbcTemplate jdbc;
    private final Statements statements = new Statements();

    Getter(JdbcTemplate jdbc) {
        this.jdbc = jdbc;
    }

    int clear() {
        return jdbc.update(statements.getClear());
    }

    int drop(String sku) {
        return jdbc.update(statements.getDrop(), sku);
    }

    int other(OtherStatements statements, String sku) {
        return jdbc.update(statements.getDrop(), sku) + jdbc.update(statements.clear());
    }
}
