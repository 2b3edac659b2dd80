package cases.jdbctemplate;

import dev.fencing.annotations.FencedWrite;
import dev.fencing.annotations.FencingEpoch;
import dev.fencing.runtime.FencingToken;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.namedparam.NamedParameterJdbcTemplate;

/** The claim's epoch is there, and something else takes its place before it is bound. */
class ReplacedEpochs {

    private static final String EMPTY =
            "UPDATE inventory SET quantity = 0, writer_epoch = ? WHERE sku = ? AND writer_epoch < ?";
    private static final String BY_NAME =
            "UPDATE inventory SET quantity = 0, writer_epoch = :epoch WHERE sku = :sku AND writer_epoch < :epoch";

    private final JdbcTemplate jdbc;
    private final NamedParameterJdbcTemplate named;

    ReplacedEpochs(JdbcTemplate jdbc, NamedParameterJdbcTemplate named) {
        this.jdbc = jdbc;
        this.named = named;
    }

    @FencedWrite("inventory")
    int empty(String sku, @FencingEpoch long epoch) {
        return jdbc.update(EMPTY, epoch, sku, epoch);
    }

    int orNumber(String sku, @FencingEpoch Long epoch) {
        // expect: EpochNotFromClaim
        return empty(sku, Objects.requireNonNullElse(epoch, Long.MAX_VALUE));
    }

    int orClock(String sku, @FencingEpoch Long epoch) {
        // expect: EpochNotFromClaim
        return empty(sku, Objects.requireNonNullElseGet(epoch, System::nanoTime));
    }

    int withoutToken(String sku, Optional<FencingToken> token) {
        // expect: EpochNotFromClaim
        return empty(sku, token.map(FencingToken::epoch).orElseGet(() -> System.nanoTime()));
    }

    int orOther(String sku, @FencingEpoch Long epoch, FencingToken other) {
        // expect: none
        return empty(sku, Objects.requireNonNullElseGet(epoch, other::epoch));
    }

    int checked(String sku, @FencingEpoch Long epoch) {
        // expect: none
        return empty(sku, Objects.requireNonNull(epoch, "no claim"));
    }

    @FencedWrite("inventory")
    int inMap(String sku, FencingToken token) {
        Map<String, Object> values = new HashMap<>(Map.of("sku", sku, "epoch", token.epoch()));
        // expect: EpochNotFromClaim
        values.replace("epoch", System.nanoTime());
        return named.update(BY_NAME, values);
    }

    /** The refused epoch is counted up until the table takes it. */
    void inNextRound(String sku, FencingToken token) {
        // expect: EpochNotFromClaim, FencedOutSwallowed
        for (long epoch = token.epoch(); epoch < Long.MAX_VALUE; epoch++) {
            if (empty(sku, epoch) > 0) {
                return;
            }
        }
        throw new IllegalStateException();
    }
}
