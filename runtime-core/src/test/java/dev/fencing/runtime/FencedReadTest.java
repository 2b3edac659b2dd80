package dev.fencing.runtime;

import static dev.fencing.runtime.JobService.MINUTE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.zaxxer.hikari.HikariDataSource;
import dev.fencing.runtime.internal.jdbc.Jdbc;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** No other write can come between a fenced read and the write that is computed from its result. */
class FencedReadTest {

    private static final FencedRead LOCK = FencedRead.locking("quantity", JobService.STOCK);
    private static final FencedRead STAMP = FencedRead.stamping("quantity", JobService.STOCK.reentrant());
    private static final BoundRead.RowMapper<Integer> QUANTITY = row -> row.getInt("quantity");

    @ParameterizedTest
    @EnumSource
    void aLockingReadReturnsTheLatestValueAndLocksTheRow(TestDatabase database) throws Exception {
        JobService service = JobService.withJobAndItem(database);
        FencingToken stale = service.claimAndLapse(7).token();
        FencingToken current = service.claim(7).token();
        try (Connection connection = service.dataSource.getConnection()) {
            connection.setAutoCommit(false);
            Jdbc.execute(connection, "SELECT * FROM inventory");
            service.set(stale, 15).orThrow();

            assertThat(LOCK.bind(current).set("sku", "A").one(connection, QUANTITY))
                    .contains(15);
            assertThat(service.numbers("SELECT quantity FROM inventory FOR UPDATE SKIP LOCKED"))
                    .isEmpty();
            JobService.SET_ONCE
                    .bind(current)
                    .set("sku", "A")
                    .set("quantity", 16)
                    .execute(connection)
                    .orThrow();
            assertThat(LOCK.bind(current).set("sku", "A").one(connection, QUANTITY))
                    .contains(16);
            assertThat(LOCK.bind(current).set("sku", "missing").one(connection, QUANTITY))
                    .isEmpty();
        }
    }

    @ParameterizedTest
    @EnumSource
    void aStampRefusesOlderClaimsBeforeTheWrite(TestDatabase database) throws Exception {
        JobService service = JobService.withJobAndItem(database);
        Claim stale = service.claimAndLapse(7);
        FencingToken current = service.claim(7).token();

        assertThat(one(service, STAMP.bind(current).set("sku", "A"))).contains(10);
        assertThat(service.set(stale.token(), 15)).isInstanceOf(WriteOutcome.FencedOut.class);
        try (LeaseKeeper keeper = LeaseKeeper.of(service.arbiter())) {
            assertThatThrownBy(() -> keeper.run(
                            stale,
                            execution -> catchThrowable(
                                    () -> one(service, STAMP.bind(execution).set("sku", "A")))))
                    .isInstanceOf(FencedOutException.class)
                    .hasMessageContaining("[sku=A] is at epoch 2");
        }
        service.set(current, 11).orThrow();
        assertThat(service.quantity()).isEqualTo(11);
    }

    @ParameterizedTest
    @EnumSource
    void aStampRestartsTheSequenceOfEveryRow(TestDatabase database) throws Exception {
        JobService service = JobService.withJobAndItem(database);
        service.stock("B", 20);
        service.execute("UPDATE inventory SET writer_seq = 9");
        FencingToken token = service.claim(7).token();
        FencedRead all = FencedRead.stamping(
                "quantity", JobService.STOCK.sequenceColumn("writer_seq").where("quantity > 0 -- in stock"));

        assertThat(list(service, all.bind(token))).containsExactlyInAnyOrder(10, 20);
        JobService.SET_NUMBERED
                .bind(token)
                .set("sku", "A")
                .set("quantity", 1)
                .set("seq", 1)
                .execute(service.dataSource)
                .orThrow();
        assertThat(list(service, all.bind(token))).containsExactlyInAnyOrder(1, 20);
        assertThat(service.numbers("SELECT writer_seq FROM inventory WHERE writer_epoch = 1 ORDER BY sku"))
                .containsExactly(1L, 0L);
        assertThatThrownBy(() -> one(service, all.bind(token))).hasMessageContaining("2 rows match");
    }

    @ParameterizedTest
    @EnumSource
    void fourWorkersCountEveryCompletedJob(TestDatabase database) throws Exception {
        JobService service = JobService.withJobAndItem(database);
        service.enqueue(LongStream.range(100, 140).toArray());
        try (HikariDataSource pool = service.pool(4)) {
            Arbiter arbiter = Arbiter.of(pool, service.sharedCounter());
            Threads.run(4, worker -> {
                for (long job = 99 + worker; job < 140; ) {
                    FencingToken token = arbiter.claim(JobId.of(job), "w", MINUTE)
                            .orElseThrow()
                            .token();
                    try {
                        increment(arbiter, token, worker % 2 == 0);
                        job += 4;
                    } catch (FencedOutException overtaken) {
                        arbiter.release(token).orThrow();
                    }
                }
            });
        }
        assertThat(service.quantity()).isEqualTo(50);
    }

    @Test
    void aReadThatWouldProtectNothingIsRefused() throws Exception {
        JobService service = JobService.withJobAndItem(TestDatabase.H2);
        FencingToken token = service.claim(7).token();
        BoundRead read = LOCK.bind(token).set("sku", "A");
        try (Connection autoCommit = service.dataSource.getConnection()) {
            assertThatThrownBy(() -> read.one(autoCommit, QUANTITY)).hasMessageContaining("setAutoCommit(false)");
        }
        assertThatThrownBy(() -> FencedRead.stamping("quantity", JobService.STOCK))
                .hasMessageContaining("reentrant");
        assertThatThrownBy(() -> FencedRead.locking("quantity", JobService.STOCK.sharedCounter("job_epoch"))
                        .bind(token))
                .hasMessageContaining("shared counter");
    }

    private static Optional<Integer> one(JobService service, BoundRead read) throws SQLException {
        return service.inTransaction(connection -> read.one(connection, QUANTITY));
    }

    private static List<Integer> list(JobService service, BoundRead read) throws SQLException {
        return service.inTransaction(connection -> read.list(connection, QUANTITY));
    }

    private static void increment(Arbiter arbiter, FencingToken token, boolean stamps) throws SQLException {
        try (Connection connection = arbiter.dataSource().getConnection()) {
            connection.setAutoCommit(false);
            int quantity = (stamps ? STAMP : LOCK)
                    .bind(token)
                    .set("sku", "A")
                    .one(connection, QUANTITY)
                    .orElseThrow();
            if (stamps) {
                connection.commit();
            }
            JobService.SET
                    .bind(token)
                    .set("sku", "A")
                    .set("quantity", quantity + 1)
                    .execute(connection)
                    .orThrow();
            Internals.complete(arbiter, connection, token).orThrow();
            connection.commit();
        }
    }
}
