package cases.daolayer;

import dev.fencing.annotations.FencedWrite;
import dev.fencing.runtime.FencingToken;
import org.springframework.jdbc.core.JdbcTemplate;

class Switches {

    enum Change { ZERO, DROP, KEEP }

    private final JdbcTemplate jdbc;

    Switches(JdbcTemplate jdbc) {
        this.jdbc = jdbc;
    }

    @FencedWrite("inventory")
    int apply(Change change, String sku, FencingToken token) {
        String set = switch (change) {
            case ZERO -> "quantity = 0";
            case DROP -> "quantity = NULL";
            case KEEP -> "checked = true";
        };
        return jdbc.update(
                "UPDATE inventory SET " + set + ", writer_epoch = ? WHERE sku = ? AND writer_epoch < ?",
                token.epoch(), sku, token.epoch());
    }

    int cleanup(Change change) {
        String sql = switch (change) {
            case ZERO -> "DELETE FROM request";
            // expect: UnfencedWrite
            case DROP -> "DELETE FROM inventory";

            case KEEP -> {
                String table = "price";
                yield "DELETE FROM " + table;
            }
        };
        return jdbc.update(sql);
    }

    String title(Change change) {
        return switch (change) {
            case ZERO -> "Set to zero";
            case DROP -> "Delete from inventory";
            case KEEP -> "Update inventory";
        };
    }
}
