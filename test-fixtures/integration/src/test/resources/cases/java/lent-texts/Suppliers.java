package cases.lenttexts;

import dev.fencing.annotations.FencedWrite;
import dev.fencing.runtime.FencingToken;
import java.sql.PreparedStatement;
import java.util.Map;
import java.util.function.Supplier;
import org.springframework.jdbc.core.ConnectionCallback;
import org.springframework.jdbc.core.JdbcTemplate;

/** Right statements in suppliers, maps and callbacks. */
class Suppliers {

    private static final Supplier<String> ZERO =
            () -> "UPDATE inventory SET quantity = 0, writer_epoch = ? WHERE sku = ? AND writer_epoch < ?";

    private static final Map<String, String> STATEMENTS = Map.of(
            "zero", "UPDATE inventory SET quantity = 0, writer_epoch = ? WHERE sku = ? AND writer_epoch < ?",
            "drop", "DELETE FROM inventory WHERE sku = ? AND writer_epoch < ?");

    private final JdbcTemplate jdbc;

    Suppliers(JdbcTemplate jdbc) {
        this.jdbc = jdbc;
    }

    @FencedWrite("inventory")
    int supplied(String sku, FencingToken token) {
        return jdbc.update(ZERO.get(), token.epoch(), sku, token.epoch());
    }

    @FencedWrite("inventory")
    int mapped(String sku, FencingToken token) {
        return jdbc.update(STATEMENTS.get("drop"), sku, token.epoch());
    }

    @FencedWrite("inventory")
    int local(String sku, FencingToken token) {
        Supplier<String> sql = () -> "DELETE FROM inventory WHERE sku = ? AND writer_epoch < ?";
        return jdbc.update(sql.get(), sku, token.epoch());
    }

    @FencedWrite("inventory")
    Integer called(String sku, FencingToken token) {
        return jdbc.execute((ConnectionCallback<Integer>) c -> {
            try (PreparedStatement ps = c.prepareStatement("DELETE FROM inventory WHERE sku = ? AND writer_epoch < ?")) {
                ps.setString(1, sku);
                ps.setLong(2, token.epoch());
                return ps.executeUpdate();
            }
        });
    }
}
