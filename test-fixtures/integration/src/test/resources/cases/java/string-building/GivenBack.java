package cases.text;

import java.util.List;
import org.springframework.jdbc.core.JdbcTemplate;

/** A statement that a method puts together and gives back is one statement, reported where its text stands. */
class GivenBack {

    private final JdbcTemplate jdbc;
    private final String insert;
    private final String clear;

    GivenBack(JdbcTemplate jdbc, String table) {
        this.jdbc = jdbc;
        this.insert = insert(table);
        this.clear = clear(table, "sold");
    }

    private static String insert(String table) {
        // expect: UnverifiableWrite
        return "INSERT INTO " + table + " (sku, quantity) VALUES (?, ?)";
    }

    private String clear(String table, String state) {
        // expect: UnverifiableWrite
        String sql = "UPDATE %s SET quantity = 0 WHERE state = '%s'".formatted(table, state);

        return onOneLine(sql);
    }

    private static String onOneLine(String text) {
        return text.replaceAll("\\s+", " ").trim();
    }

    void add(String sku, int quantity) {
        jdbc.update(insert, sku, quantity);
    }

    void clear() {
        jdbc.update(clear);
    }

    void ofPrices() {
        jdbc.update(delete("price"));
    }

    void ofStock() {
        jdbc.update(delete("inventory"));
    }

    private static String delete(String table) {
        // expect: UnfencedWrite
        return "DELETE FROM " + table + " WHERE valid_until < now()";
    }

    /** Here the method runs it as well, which is told where it is called. */
    void logged() {
        // expect: UnfencedWrite
        String done = run("inventory");

        jdbc.queryForList("SELECT 1 FROM log WHERE text = ?", done);
    }

    private String run(String table) {
        String sql = "DELETE FROM " + table + " WHERE sku IS NULL";
        jdbc.update(sql);
        return "done";
    }

    List<String> steps(String schema, long id) {
        // expect: none
        return List.of(
                "1. stop the service",
                "2. then run: DELETE FROM " + schema + ".inventory WHERE id <> " + id + ";",
                "3. start it again");
    }
}
