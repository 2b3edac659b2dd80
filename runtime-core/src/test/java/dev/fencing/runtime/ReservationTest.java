package dev.fencing.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import dev.fencing.fixtures.database.Intercepted;
import dev.fencing.runtime.internal.renewal.ReservedConnection;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A running job gets its reserved connection, whatever the pool did when the job began. */
@Execution(ExecutionMode.CONCURRENT)
@Timeout(120)
@Tag("slow")
class ReservationTest {
    private static final int SIZE = 4;

    private final ExecutorService workers = Executors.newCachedThreadPool();

    @AfterEach
    void stop() {
        workers.shutdownNow();
    }

    @ParameterizedTest
    @CsvSource({"true, 0", "false, 0", "true, 1", "false, 1"})
    void aPoolThatWasBusyAtTheStartIsAskedAgain(boolean isKnownPool, int free) throws Exception {
        try (HikariDataSource pool = JobService.on(TestDatabase.H2).pool(SIZE)) {
            ReservedConnection reserved = new ReservedConnection(isKnownPool ? pool : unknown(pool), workers);
            List<Connection> requests = borrow(pool, SIZE - free);
            reserved.prepare();
            if (free > 0 && !isKnownPool) {
                awaitActive(pool, SIZE - free, () -> {});
            }
            for (Connection request : requests) {
                request.close();
            }

            // No further handler starts. Only the keeper's housekeeping runs.
            Instance.await(() -> {
                reserved.releaseIfIdle();
                return reserved.isReserved();
            });
            requests = borrow(pool, SIZE - 1);
            assertThat(reserved.<Boolean>use(JobService.MINUTE, 10, connection -> connection.isValid(10)))
                    .isTrue();
            assertThat(pool.getHikariPoolMXBean().getActiveConnections()).isEqualTo(requests.size() + 1);
        }
    }

    @Test
    void aReservedConnectionThatBreaksIsReplacedBeforeARenewalNeedsIt() throws Exception {
        try (HikariDataSource pool = JobService.on(TestDatabase.H2).pool(SIZE)) {
            ReservedConnection reserved = new ReservedConnection(pool, workers);
            reserved.prepare();
            assertThatThrownBy(() -> reserved.use(JobService.MINUTE, 10, connection -> {
                        throw new SQLException("broken");
                    }))
                    .hasMessage("broken");

            awaitActive(pool, 1, reserved::releaseIfIdle);
            reserved.finished();
            awaitActive(pool, 0, reserved::releaseIfIdle);
        }
    }

    @Test
    void aPoolOfTwoIsLeftToTheHandler() throws Exception {
        try (HikariDataSource pool = JobService.on(TestDatabase.H2).pool(2)) {
            ReservedConnection reserved = new ReservedConnection(pool, workers);
            reserved.prepare();
            reserved.releaseIfIdle();

            assertThat(borrow(pool, 2)).hasSize(2);
        }
    }

    private static DataSource unknown(DataSource pool) {
        return Intercepted.of(pool, (connection, sql, call) -> call.proceed());
    }

    private static List<Connection> borrow(DataSource pool, int count) throws SQLException {
        List<Connection> borrowed = new ArrayList<>();
        while (borrowed.size() < count) {
            borrowed.add(pool.getConnection());
        }
        return borrowed;
    }

    private static void awaitActive(HikariDataSource pool, int count, Runnable housekeeping) throws Exception {
        Instance.await(() -> {
            housekeeping.run();
            return pool.getHikariPoolMXBean().getActiveConnections() == count;
        });
    }
}
