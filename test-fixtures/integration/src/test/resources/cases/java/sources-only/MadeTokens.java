package cases.sourcesonly;

import dev.fencing.annotations.FencedWrite;
import dev.fencing.runtime.FencingToken;
import org.springframework.jdbc.core.JdbcTemplate;

/** A token comes from a claim, and from nowhere else. */
class MadeTokens {

    private static final String CLEAR =
            "UPDATE inventory SET quantity = 0, writer_epoch = ? WHERE sku = ? AND writer_epoch < ?";

    private final JdbcTemplate jdbc;

    MadeTokens(JdbcTemplate jdbc) {
        this.jdbc = jdbc;
    }

    @FencedWrite("inventory")
    int clear(String sku, FencingToken token) {
        return jdbc.update(CLEAR, token.epoch(), sku, token.epoch());
    }

    int byClock(String sku, long job) {
        // expect: EpochNotFromClaim
        return clear(sku, new FencingToken(job, System.nanoTime()));
    }

    int copied(String sku, FencingToken token) {
        // expect: none
        return clear(sku, new FencingToken(token.jobId(), token.epoch()));
    }
}
