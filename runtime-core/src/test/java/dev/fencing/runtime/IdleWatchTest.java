package dev.fencing.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import dev.fencing.runtime.internal.jdbc.Jdbc;
import dev.fencing.runtime.internal.jdbc.OwnWork;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An instance that runs no job frees the locks of a paused worker. */
@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
class IdleWatchTest {

    @ParameterizedTest
    @CsvSource({"POSTGRESQL,false", "POSTGRESQL,true", "MYSQL_DRIVER,false", "MYSQL_DRIVER,true"})
    void requestsThatFillThePoolAreFreedDespiteManyAbandonedNames(TestDatabase database, boolean isAtCommit)
            throws Exception {
        JobService service = JobService.withShippedTables(database);
        service.stock("A", 0);
        service.execute("INSERT INTO fencing_lease (id, status, run_at, lease_epoch, lease_expires_at) VALUES "
                + IntStream.range(0, 250)
                        .mapToObj(i -> "('dead " + i + "', 'claimed', '2021-01-01', 1, '2021-01-01')")
                        .collect(Collectors.joining(", ")));
        try (Instance idle = new Instance(service, 4)) {
            Claim claim = idle.leases
                    .tryAcquire("bonus", "paused", Duration.ofSeconds(5))
                    .orElseThrow();
            try (PausedWorker paused =
                    PausedWorker.in(service, claim, "A", isAtCommit ? PausedWorker.AT_COMMIT : PausedWorker.IN_BODY)) {
                // The watch has seen the claim, and has reserved its connection.
                Instance.await(() -> isOneConnectionKept(idle.pool));
                List<Future<Long>> requests = new ArrayList<>();
                for (int i = 0; i < 12; i++) {
                    requests.add(idle.threads.submit(() ->
                            OwnWork.inOwnStatement(idle.pool, connection -> Jdbc.update(connection, CommitShape.ADD))));
                }
                Instance.await(() -> idle.pool.getHikariPoolMXBean().getThreadsAwaitingConnection() > 4);
                for (Future<Long> request : requests) {
                    assertThat(request.get(25, TimeUnit.SECONDS)).isOne();
                }
                assertThat(paused.finish()).isPresent();
            }
            assertThat(idle.ended).extracting(BlockingSession::job).containsExactly(JobId.of("bonus"));
            Instance.await(() -> idle.pool.getHikariPoolMXBean().getActiveConnections() == 0);
        }
        assertThat(service.quantity()).isEqualTo(12);
    }

    private static boolean isOneConnectionKept(HikariDataSource pool) throws InterruptedException {
        for (int look = 0; look < 10; look++) {
            if (pool.getHikariPoolMXBean().getActiveConnections() != 1) {
                return false;
            }
            Thread.sleep(50);
        }
        return true;
    }
}
