package cases.daotexts;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.jdbc.core.JdbcTemplate;

/** Text from the configuration. */
class Config {

    @Value("${cleanup.sql:DELETE FROM inventory WHERE quantity = 0}")
    private String cleanup;

    @Value("${cleanup.table:request}")
    private String table;

    @Value("${title:Delete from inventory}")
    private String title;

    private final JdbcTemplate jdbc;

    Config(JdbcTemplate jdbc) {
        this.jdbc = jdbc;
    }

    int clean() {
        // expect: UnverifiableSql
        return jdbc.update(cleanup);
    }

    int cleanTable() {
        // expect: UnverifiableWrite
        return jdbc.update("DELETE FROM " + table);
    }

    String title() {
        return title;
    }
}
