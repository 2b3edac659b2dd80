package dev.fencing.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The read-modify-write workload of the protocol model: the counters must add up to the accepted increments. */
final class ProtocolCounters {

    enum Step {
        /** A locking read and its write, in one transaction. */
        LOCKED,
        /**
         * A stamping read the first time, and the write of its result the next. Other workers' steps can come in
         * between.
         */
        STAMPED,
        /** A fenced transaction, on a row that all jobs share. */
        TRANSACTION
    }

    private static final FencedRead LOCK = FencedRead.locking("quantity", JobService.STOCK);
    private static final FencedRead STAMP = FencedRead.stamping("quantity", JobService.STOCK.reentrant());

    private final JobService service;
    private final Arbiter arbiter;
    private final ProtocolModel model;
    private final Map<String, Long> epochs = new HashMap<>();
    private final Map<FencingToken, Integer> stampedValues = new LinkedHashMap<>();
    private long increments;

    ProtocolCounters(JobService service, Arbiter arbiter, ProtocolModel model) {
        this.service = service;
        this.arbiter = arbiter;
        this.model = model;
    }

    void begin() throws SQLException {
        service.execute(
                "INSERT INTO inventory (sku, quantity) VALUES ('sum-1', 0), ('sum-2', 0), ('sum-3', 0), ('sum-all', 0)");
    }

    /** Makes the outstanding write of every claim that has made a stamping read but not yet written. */
    void finish() throws SQLException {
        for (FencingToken token : List.copyOf(stampedValues.keySet())) {
            play(token, Step.STAMPED);
        }
    }

    void play(FencingToken token, Step step) throws SQLException {
        String sku = model.isShared ? "sum-1" : "sum-" + token.jobId();
        boolean isAccepted = step == Step.TRANSACTION
                ? model.job(token.jobId()).isHeldBy(token.epoch())
                : epochs.merge(sku, token.epoch(), Math::max) == token.epoch();
        if (isAccepted) {
            increments += run(token, step, sku);
        } else {
            assertThatThrownBy(() -> run(token, step, sku)).isInstanceOf(FencedOutException.class);
        }
        assertThat(service.number("SELECT SUM(quantity) FROM inventory WHERE sku LIKE 'sum-%'"))
                .as("after %s by %s", step, token)
                .isEqualTo(increments);
    }

    /** Returns the number of increments made. */
    private long run(FencingToken token, Step step, String sku) throws SQLException {
        if (step == Step.TRANSACTION) {
            return Internals.inTransaction(
                    arbiter, service.dataSource, token, tx -> JobService.increment(tx, "sum-all"));
        }
        Integer stamped = stampedValues.remove(token);
        return service.inTransaction(connection -> {
            int value;
            if (step == Step.LOCKED) {
                value = read(LOCK, connection, token, sku);
            } else if (stamped != null) {
                value = stamped;
            } else {
                stampedValues.put(token, read(STAMP, connection, token, sku));
                return 0;
            }
            JobService.SET
                    .bind(token)
                    .set("sku", sku)
                    .set("quantity", value + 1)
                    .execute(connection)
                    .orThrow();
            return 1;
        });
    }

    private static int read(FencedRead read, Connection connection, FencingToken token, String sku)
            throws SQLException {
        return read.bind(token)
                .set("sku", sku)
                .one(connection, row -> row.getInt(1))
                .orElseThrow();
    }
}
