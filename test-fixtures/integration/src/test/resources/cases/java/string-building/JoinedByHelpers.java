package cases.text;

import dev.fencing.annotations.FencedWrite;
import dev.fencing.runtime.FencingToken;
import org.springframework.jdbc.core.JdbcTemplate;

/** Private methods that only join what they are given: the whole is the statement. */
class JoinedByHelpers {
    private final JdbcTemplate jdbc;

    JoinedByHelpers(JdbcTemplate jdbc) {
        this.jdbc = jdbc;
    }

    void clear() {
        // expect: UnfencedWrite
        run("DELETE FROM", "inventory");
    }

    void clearOther() {
        run("DELETE FROM", "request");
    }

    private int run(String verb, String table) {
        return jdbc.update(verb + " " + table);
    }

    @FencedWrite("inventory")
    int fenced(String sku, FencingToken token) {
        return where("DELETE FROM inventory WHERE sku = ?", " AND writer_epoch < ?", sku, token.epoch());
    }

    private int where(String sql, String condition, Object... args) {
        return jdbc.update(sql + condition, args);
    }

    @FencedWrite("inventory")
    int unfenced(String sku, FencingToken token) {
        // expect: MissingEpochPredicate
        return where("DELETE FROM inventory WHERE sku = ?", " AND quantity = 0", sku);
    }

    @FencedWrite("inventory")
    int conditions(String sku, FencingToken token) {
        return jdbc.update(all("DELETE FROM inventory", "sku = ?", "writer_epoch < ?"), sku, token.epoch());
    }

    @FencedWrite("inventory")
    int conditionsWithoutFence(String sku, FencingToken token) {
        // expect: MissingEpochPredicate
        return jdbc.update(all("DELETE FROM inventory", "sku = ?"), sku);
    }

    private static String all(String statement, String... conditions) {
        return statement + " WHERE " + String.join(" AND ", conditions);
    }

    @FencedWrite("inventory")
    int columns(String sku, int quantity, FencingToken token) {
        return jdbc.update(
                "UPDATE inventory SET " + set("quantity", "writer_epoch") + " WHERE sku = ? AND writer_epoch < ?",
                quantity,
                token.epoch(),
                sku,
                token.epoch());
    }

    private static String set(String... columns) {
        return String.join(" = ?, ", columns) + " = ?";
    }
}
