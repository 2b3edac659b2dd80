package cases.daolayer;

import dev.fencing.annotations.FencedWrite;
import dev.fencing.runtime.FencingToken;
import org.springframework.jdbc.core.JdbcTemplate;

/** Text behind conditions and helpers. */
class Conditions {

    private static final String FENCE = " AND writer_epoch < ?";

    private final JdbcTemplate jdbc;

    Conditions(JdbcTemplate jdbc) {
        this.jdbc = jdbc;
    }

    private static String fenced(String sql) {
        return sql + FENCE;
    }

    @FencedWrite("inventory")
    int zero(String sku, FencingToken token) {
        return jdbc.update(
                fenced("UPDATE inventory SET quantity = 0, writer_epoch = ? WHERE sku = ?"),
                token.epoch(), sku, token.epoch());
    }

    @FencedWrite("inventory")
    int either(String sku, boolean all, FencingToken token) {
        String where = all ? " WHERE writer_epoch < ?" : " WHERE writer_epoch < ? AND quantity > 0";
        return jdbc.update("DELETE FROM inventory" + where, token.epoch());
    }

    @FencedWrite("inventory")
    int wrongOnOneWay(String sku, boolean all, FencingToken token) {
        String where = all ? "" : " WHERE writer_epoch < ?";
        // expect: MissingEpochPredicate
        return jdbc.update("DELETE FROM inventory" + where, token.epoch());
    }

    @FencedWrite("inventory")
    int early(String sku, FencingToken token) {
        String sql = "DELETE FROM inventory WHERE sku = ?";
        if (sku == null) {
            return 0;
        }
        sql += FENCE;
        return jdbc.update(sql, sku, token.epoch());
    }
}
