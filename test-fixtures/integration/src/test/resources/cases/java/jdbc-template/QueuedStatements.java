package cases.jdbctemplate;

import dev.fencing.annotations.FencedWrite;
import dev.fencing.annotations.FencingEpoch;
import dev.fencing.runtime.FencingToken;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** A statement goes with its values to somebody who runs it out of sight, now or later. */
class QueuedStatements {

    private static final String EMPTY =
            "UPDATE inventory SET quantity = 0, writer_epoch = ? WHERE sku = ? AND writer_epoch < ?";
    private static final String BY_NAME =
            "UPDATE inventory SET quantity = 0, writer_epoch = :epoch WHERE sku = :sku AND writer_epoch < :epoch";

    interface Gateway {
        int run(String sql, Object... values);

        int runListed(String sql, List<Object> values);

        int runNamed(String sql, Map<String, Object> values);
    }

    record Command(String sql, Object... values) {}

    record Listed(String sql, List<Object> values) {}

    record Planned(String sql, int attempts, long timeout, boolean alone) {}

    private final Gateway gateway;
    private final List<Object> queue = new ArrayList<>();

    QueuedStatements(Gateway gateway) {
        this.gateway = gateway;
    }

    @FencedWrite("inventory")
    int byClock(String sku) {
        // expect: EpochNotFromClaim
        return gateway.run(EMPTY, System.nanoTime(), sku, System.nanoTime());
    }

    @FencedWrite("inventory")
    int byVersion(String sku, long version) {
        // expect: EpochNotFromClaim
        return gateway.runListed(EMPTY, List.of(version, sku, version));
    }

    @FencedWrite("inventory")
    int byLiteral(String sku) {
        // expect: EpochNotFromClaim
        return gateway.runNamed(BY_NAME, Map.of("sku", sku, "epoch", 7L));
    }

    @FencedWrite("inventory")
    void queuedByClock(String sku) {
        // expect: EpochNotFromClaim
        queue.add(new Command(EMPTY, System.nanoTime(), sku, System.nanoTime()));
    }

    @FencedWrite("inventory")
    void queuedByVersion(String sku, long version) {
        // expect: EpochNotFromClaim
        queue.add(new Listed(EMPTY, List.of(version, sku, version)));
    }

    @FencedWrite("inventory")
    void addedByClock(String sku) {
        // expect: EpochNotFromClaim
        add(EMPTY, System.nanoTime(), sku, System.nanoTime());
    }

    private void add(String sql, Object... values) {
        queue.add(new Listed(sql, List.of(values)));
    }

    @FencedWrite("inventory")
    int byClaim(String sku, FencingToken token, @FencingEpoch long epoch) {
        // expect: none
        queue.add(new Command(EMPTY, epoch, sku, epoch));
        queue.add(new Listed(EMPTY, List.of(epoch, sku, epoch)));
        add(EMPTY, token.epoch(), sku, token.epoch());
        return gateway.run(EMPTY, token.epoch(), sku, token.epoch())
                + gateway.runNamed(BY_NAME, Map.of("sku", sku, "epoch", epoch));
    }

    @FencedWrite("inventory")
    void boundElsewhere() {
        // expect: none
        queue.add(new Planned(EMPTY, 3, 100, true));
    }
}
