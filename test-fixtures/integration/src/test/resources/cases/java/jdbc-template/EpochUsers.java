package cases.jdbctemplate;

import dev.fencing.annotations.FencedWrite;
import dev.fencing.runtime.FencingToken;
import java.util.List;
import org.springframework.jdbc.core.JdbcTemplate;

/** What another class makes of an epoch is bound here. */
class EpochUsers {

    private static final String EMPTY = "UPDATE inventory SET quantity = 0, writer_epoch = ? WHERE sku = ? AND writer_epoch < ?";

    private final JdbcTemplate jdbc;

    EpochUsers(JdbcTemplate jdbc) {
        this.jdbc = jdbc;
    }

    @FencedWrite("inventory")
    int ofToken(String sku, FencingToken token) {
        // expect: none
        return jdbc.update(EMPTY, Epochs.of(token), sku, Epochs.of(token));
    }

    @FencedWrite("inventory")
    int row(String sku, FencingToken token) {
        // expect: none
        return jdbc.update(EMPTY, Epochs.row(sku, Epochs.of(token)));
    }

    @FencedWrite("inventory")
    int rowByClock(String sku) {
        // expect: EpochNotFromClaim
        return jdbc.update(EMPTY, Epochs.row(sku, System.nanoTime()));
    }

    @FencedWrite("inventory")
    int[] rows(List<String> skus, FencingToken token) {
        // expect: none
        return jdbc.batchUpdate(EMPTY, skus.stream().map(sku -> Epochs.row(sku, token.epoch())).toList());
    }
}
