package cases.daolayer;

import dev.fencing.annotations.FencedWrite;
import dev.fencing.runtime.FencingToken;
import org.springframework.jdbc.core.JdbcTemplate;

class Formats {

    private static final String UPDATE = "UPDATE %s SET quantity = ?, writer_epoch = ? WHERE sku = ? AND writer_epoch < ?";
    private static final String DELETE = "DELETE FROM %1$s WHERE sku = ?";

    private final JdbcTemplate jdbc;
    private final String schema;

    Formats(JdbcTemplate jdbc, String schema) {
        this.jdbc = jdbc;
        this.schema = schema;
    }

    @FencedWrite("inventory")
    int set(String sku, int quantity, FencingToken token) {
        return jdbc.update(String.format(UPDATE, "inventory"), quantity, token.epoch(), sku, token.epoch());
    }

    @FencedWrite("inventory")
    int setIn(String sku, int quantity, FencingToken token) {
        return jdbc.update(UPDATE.formatted(schema + ".inventory"), quantity, token.epoch(), sku, token.epoch());
    }

    int drop(String sku) {
        // expect: UnfencedWrite
        return jdbc.update(String.format(DELETE, "inventory"), sku);
    }

    int dropRequest(String sku) {
        return jdbc.update(String.format(DELETE, "request"), sku);
    }

    int dropAny(String table, String sku) {
        // expect: UnverifiableWrite
        return jdbc.update(String.format(DELETE, table), sku);
    }
}
