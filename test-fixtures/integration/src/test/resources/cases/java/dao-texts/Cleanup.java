package cases.daotexts;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.jdbc.core.JdbcTemplate;

/** Statements that are kept by name and run by name. */
class Cleanup {

    private static final Map<String, String> NIGHTLY = new ConcurrentHashMap<>();

    static {
        NIGHTLY.put("requests", "DELETE FROM request WHERE answered");

        // expect: UnfencedWrite
        NIGHTLY.put("stock", "DELETE FROM inventory WHERE quantity = 0");
    }

    private final JdbcTemplate jdbc;

    Cleanup(JdbcTemplate jdbc) {
        this.jdbc = jdbc;
    }

    void nightly() {
        // expect: UnverifiableSql
        NIGHTLY.values().forEach(jdbc::execute);
    }

    void one(String name) {
        // expect: UnverifiableSql
        jdbc.execute(NIGHTLY.get(name));
    }
}

class Given {
    void run(java.util.List<String> statements, org.springframework.jdbc.core.JdbcTemplate jdbc) {
        // expect: UnverifiableSql
        statements.forEach(jdbc::execute);
    }

    void prepared(java.util.List<java.sql.PreparedStatement> statements) {
        statements.forEach(Given::close);
    }

    private static void close(java.sql.PreparedStatement statement) {}
}
