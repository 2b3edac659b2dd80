package cases.daolayer;

import dev.fencing.annotations.FencedWrite;
import dev.fencing.runtime.FencingToken;
import org.springframework.jdbc.core.JdbcTemplate;

interface Defaults {

    String ZERO = "UPDATE inventory SET quantity = 0, writer_epoch = ? WHERE sku = ? AND writer_epoch < ?";

    JdbcTemplate jdbc();

    @FencedWrite("inventory")
    default boolean zero(String sku, FencingToken token) {
        return jdbc().update(ZERO, token.epoch(), sku, token.epoch()) == 1;
    }

    default void zeroAll(Iterable<String> skus, FencingToken token) {
        for (String sku : skus) {
            // expect: FencedResultIgnored
            zero(sku, token);
        }
    }

    default int clear() {
        // expect: UnfencedWrite
        return jdbc().update("DELETE FROM inventory WHERE quantity = 0");
    }
}
