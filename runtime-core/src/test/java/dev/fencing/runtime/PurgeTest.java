package dev.fencing.runtime;

import static dev.fencing.runtime.JobService.MINUTE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fencing.runtime.internal.jdbc.Deadline;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A purge deletes only unused names, and a name that returns never gets an epoch that it has had. */
@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
class PurgeTest {

    @ParameterizedTest
    @EnumSource
    void aPausedWorkerStaysFencedOutAfterItsNameWasPurgedAndUsedAgain(TestDatabase database) throws Exception {
        JobService service = JobService.withShippedTables(database);
        service.stock("A", 0);
        service.execute("INSERT INTO fencing_lease (id, status, run_at, lease_epoch) VALUES "
                + IntStream.range(0, 1100)
                        .mapToObj(i -> "('old " + i + "', 'done', '2021-01-01 00:00:00', 1)")
                        .collect(Collectors.joining(", ")));
        try (Instance instance = new Instance(service, 4)) {
            NamedLeases leases = instance.leases;
            Claim stale =
                    leases.tryAcquire("refund", "paused", Duration.ofMillis(1)).orElseThrow();
            assertThat(Internals.waiting(leases, MINUTE).runIfFree("refund", "w", MINUTE, execution -> {}))
                    .isTrue();
            assertThat(leases.runIfFree("recent", "w", MINUTE, execution -> {})).isTrue();
            assertThat(leases.withMinInterval(Duration.ofDays(7))
                            .runIfFree("in interval", "w", MINUTE, execution -> {}))
                    .isTrue();
            assertThat(leases.tryAcquire("held", "w", MINUTE)).isPresent();
            service.execute("UPDATE fencing_lease SET run_at = '2021-01-01 00:00:00' WHERE id IN ('refund', 'held')");

            assertThat(leases.purge(Duration.ofDays(1))).isEqualTo(1101);
            assertThat(leases.purge(Duration.ZERO)).isOne();

            assertThat(service.number("SELECT COUNT(*) FROM fencing_lease"))
                    .as("two names and the floor")
                    .isEqualTo(3);
            assertThat(leases.tryAcquire("refund", "w", MINUTE)
                            .orElseThrow()
                            .token()
                            .epoch())
                    .isEqualTo(3);
            assertThatThrownBy(() -> instance.keeper.run(
                            stale,
                            execution -> execution.inTransaction(instance.pool, tx -> JobService.increment(tx, "A"))))
                    .isInstanceOf(ExecutionCancelledException.class);
            assertThatThrownBy(() -> leases.tryAcquire("!fencing:purged", "w", MINUTE))
                    .hasMessageContaining("reserved");
        }
        assertThat(service.quantity()).isZero();
    }

    @ParameterizedTest
    @EnumSource
    void epochsOnlyGrowWhileWorkersAndPurgesRace(TestDatabase database) throws Exception {
        JobService service = JobService.withShippedTables(database);
        List<List<Long>> epochs = List.of(new CopyOnWriteArrayList<>(), new CopyOnWriteArrayList<>());
        AtomicLong purged = new AtomicLong();
        try (Instance instance = new Instance(service, 8)) {
            Threads.run(5, worker -> {
                Deadline end = Deadline.after(MINUTE);
                while (purged.get() < 20 && !end.hasPassed()) {
                    if (worker == 5) {
                        purged.addAndGet(instance.leases.purge(Duration.ZERO));
                    } else {
                        instance.leases.runIfFree(
                                "name " + worker % 2,
                                "w",
                                MINUTE,
                                execution -> epochs.get((int) worker % 2)
                                        .add(execution.token().epoch()));
                        Thread.sleep(5);
                    }
                }
            });
        }
        assertThat(purged).hasValueGreaterThanOrEqualTo(20);
        assertThat(epochs)
                .allSatisfy(list -> assertThat(list).isNotEmpty().isSorted().doesNotHaveDuplicates());
    }
}
