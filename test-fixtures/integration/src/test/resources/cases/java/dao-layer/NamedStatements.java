package cases.daolayer;

import dev.fencing.annotations.ExecutesSql;
import java.util.Properties;
import org.springframework.jdbc.core.JdbcTemplate;

class NamedStatements {

    private final Properties statements = new Properties();
    private final JdbcTemplate jdbc;

    NamedStatements(JdbcTemplate jdbc) {
        this.jdbc = jdbc;
        // expect: UnfencedWrite
        statements.setProperty("clear", "DELETE FROM inventory WHERE quantity = 0");

        statements.setProperty("prices", "DELETE FROM price WHERE amount = 0");
        statements.setProperty("title", "Delete from inventory");
    }

    int run(String name) {
        // expect: UnverifiableSql
        return jdbc.update(statements.getProperty(name));
    }

    int given(@ExecutesSql String sql) {
        return jdbc.update(sql);
    }

    int clear() {
        // expect: UnfencedWrite
        return given("DELETE FROM inventory WHERE quantity = 1");
    }
}
