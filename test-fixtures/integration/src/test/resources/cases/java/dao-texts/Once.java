package cases.daotexts;

import dev.fencing.annotations.FencedWrite;
import dev.fencing.runtime.FencingToken;
import org.springframework.jdbc.core.JdbcTemplate;

/** A statement that is made when it is first asked for. */
class Once {

    private final JdbcTemplate jdbc;
    private String sql;
    private String unfenced;

    Once(JdbcTemplate jdbc) {
        this.jdbc = jdbc;
    }

    private String sql() {
        if (sql == null) {
            sql = "DELETE FROM inventory WHERE sku = ? AND writer_epoch < ?";
        }
        return sql;
    }

    private String unfenced() {
        if (unfenced == null) {
            // expect: UnfencedWrite
            unfenced = "DELETE FROM inventory";

            unfenced += " WHERE sku = ?";
        }
        return unfenced;
    }

    @FencedWrite("inventory")
    int drop(String sku, FencingToken token) {
        return jdbc.update(sql(), sku, token.epoch());
    }

    int dropAnyway(String sku) {
        return jdbc.update(unfenced(), sku);
    }
}
