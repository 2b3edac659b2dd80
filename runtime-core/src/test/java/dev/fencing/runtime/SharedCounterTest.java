package dev.fencing.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fencing.runtime.internal.operations.EpochReset;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Rows that several jobs write need epochs from one counter; see docs/epoch-predicate.md. */
@Tag("slow")
class SharedCounterTest {

    private static final Duration MINUTE = Duration.ofMinutes(1);

    /** The rows are declared with {@code ofOneJob}, but two jobs write them. */
    @ParameterizedTest
    @EnumSource
    void perJobCountersDoNotStopAStaleWriterOfAnotherJob(TestDatabase database) throws Exception {
        JobService service = JobService.on(database);
        service.enqueue(1, 2);
        service.stock("A", 10);
        FencingToken old = claimTimes(service, service.arbiter(), 1, 3);
        FencingToken newer = claimTimes(service, service.arbiter(), 1, 1);
        FencingToken other = claimTimes(service, service.arbiter(), 2, 1);
        assertThat(newer.epoch()).isGreaterThan(old.epoch());

        assertThat(service.set(other, 20).isApplied()).isTrue();
        assertThat(service.set(old, 99).isApplied())
                .as("job 2 is at epoch 1, so the stale epoch 3 of job 1 looks newer")
                .isTrue();
        assertThat(service.set(other, 21))
                .as("and job 2, which nobody has superseded, is locked out")
                .isInstanceOf(WriteOutcome.FencedOut.class);
    }

    @ParameterizedTest
    @EnumSource
    void aSharedCounterOrdersTheClaimsOfAllJobs(TestDatabase database) throws Exception {
        JobService service = JobService.on(database);
        Arbiter arbiter = Arbiter.of(service.dataSource, service.sharedCounter());
        service.enqueue(1, 2);
        service.stock("A", 10);
        FencingToken old = claimTimes(service, arbiter, 1, 3);
        FencingToken newer = claimTimes(service, arbiter, 1, 1);
        FencingToken other = claimTimes(service, arbiter, 2, 1);

        assertThat(List.of(old.epoch(), newer.epoch(), other.epoch())).containsExactly(3L, 4L, 5L);
        assertThat(other.epoch()).isGreaterThan(newer.epoch());
        assertThat(service.set(other, 20).isApplied()).isTrue();
        assertThat(service.set(old, 99)).isInstanceOf(WriteOutcome.FencedOut.class);
    }

    @ParameterizedTest
    @EnumSource
    void everyClaimOfManyWorkersHasAnEpochOfItsOwn(TestDatabase database) throws Exception {
        JobService service = JobService.on(database);
        Arbiter arbiter = Arbiter.of(service.dataSource, service.sharedCounter());
        service.enqueue(LongStream.rangeClosed(1, 100).toArray());
        List<Long> epochs = ClaimTest.inParallel(6, () -> {
            List<Long> mine = new ArrayList<>();
            for (int i = 0; i < 5; i++) {
                for (Claim claim : ClaimTest.retryIfAborted(() -> arbiter.claimDue(4, "w", MINUTE))) {
                    mine.add(claim.token().epoch());
                    arbiter.release(claim.token()).orThrow();
                }
            }
            return mine;
        });
        assertThat(epochs).isNotEmpty().doesNotHaveDuplicates();
    }

    @ParameterizedTest
    @EnumSource
    void aCounterThatFellFarBehindIssuesNoEpochUntilItIsReset(TestDatabase database) throws Exception {
        JobService service = JobService.on(database);
        Arbiter arbiter = Arbiter.of(service.dataSource, service.sharedCounter());
        service.enqueue(1, 2);
        service.execute("UPDATE jobs SET lease_epoch = 2000100");

        assertThatThrownBy(() -> arbiter.claim(JobId.of(1), "w", MINUTE))
                .isInstanceOf(SQLException.class)
                .hasMessageContaining("fallen behind");
        assertThatThrownBy(() -> arbiter.claimDue(2, "w", MINUTE)).hasMessageContaining("fallen behind");
        assertThat(service.numbers("SELECT lease_epoch FROM jobs")).containsExactly(2_000_100L, 2_000_100L);

        assertThat(EpochReset.of(arbiter).runAll()).isEqualTo(1_002_000_100);
        assertThat(arbiter.claimDue(2, "w", MINUTE)).hasSize(2);
        assertThat(service.numbers("SELECT lease_epoch FROM jobs ORDER BY lease_epoch"))
                .containsExactly(1_002_000_101L, 1_002_000_102L);
    }

    @ParameterizedTest
    @EnumSource
    void queueWorkersWithAndWithoutTheCounterTakeTurns(TestDatabase database) throws Exception {
        JobService service = JobService.on(database);
        List<Arbiter> workers = List.of(service.arbiter(), Arbiter.of(service.dataSource, service.sharedCounter()));
        service.enqueue(1, 2, 3);
        Map<JobId, Long> last = new HashMap<>();
        Random random = new Random(1);

        for (int i = 0; i < 30; i++) {
            Arbiter worker = workers.get(random.nextInt(4) / 3);
            List<Claim> claims = worker.claimDue(3, "w", MINUTE);
            assertThat(claims).hasSize(3);
            for (Claim claim : claims) {
                FencingToken token = claim.token();
                assertThat(token.epoch()).isGreaterThan(last.getOrDefault(token.jobId(), 0L));
                last.put(token.jobId(), token.epoch());
                worker.release(token).orThrow();
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void aNameThatUsesTheCounterIsAboveEveryEarlierClaim(TestDatabase database) throws Exception {
        JobService service = JobService.withShippedTables(database);
        JobTable shared =
                JobTable.newBuilder("fencing_lease").sharedCounter("job_epoch").build();
        Map<String, Long> last = new HashMap<>(Map.of("0", 0L, "1", 0L, "2", 0L));
        Random random = new Random(1);

        try (LeaseKeeper without = LeaseKeeper.of(Arbiter.of(service.dataSource, JobTable.of("fencing_lease")));
                LeaseKeeper with = LeaseKeeper.of(Arbiter.of(service.dataSource, shared))) {
            for (int i = 0; i < 60; i++) {
                String name = Integer.toString(random.nextInt(3));
                boolean usesCounter = random.nextInt(3) == 0;
                long before = usesCounter ? Collections.max(last.values()) : last.getOrDefault(name, 0L);
                NamedLeases leases = NamedLeases.of(usesCounter ? with : without);

                assertThat(leases.runIfFree(
                                name,
                                "w",
                                MINUTE,
                                run -> last.put(name, run.token().epoch())))
                        .isTrue();
                assertThat(last.get(name)).isGreaterThan(before);
                if (i % 20 == 10) {
                    // In memory, all three names may have been used within the last millisecond.
                    Instance.await(() -> leases.purge(Duration.ofMillis(1)) > 0);
                }
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void theEpochOfARecreatedJobDoesNotRestart(TestDatabase database) throws Exception {
        JobService service = JobService.on(database);
        Arbiter arbiter = Arbiter.of(service.dataSource, service.sharedCounter());
        service.enqueue(1);
        FencingToken first = claimTimes(service, arbiter, 1, 2);
        service.execute("DELETE FROM jobs");
        service.enqueue(1);
        FencingToken again =
                arbiter.claim(JobId.of(1), "w", MINUTE).orElseThrow().token();

        assertThat(again.epoch()).isGreaterThan(first.epoch());
        assertThat(arbiter.complete(first)).isEqualTo(new Acknowledgement.Superseded(first, again.epoch()));
    }

    @ParameterizedTest
    @EnumSource
    void tokensOfDifferentCountersAreNeverCompared(TestDatabase database) throws Exception {
        JobService service = JobService.on(database);
        service.enqueue(1);
        FencingToken one = service.claim(1).token();
        FencedStatement shared = FencedStatement.update(
                "UPDATE inventory SET writer_epoch = :epoch WHERE sku = :sku AND writer_epoch < :epoch",
                JobService.STOCK.sharedCounter("job_epoch"));

        assertThatThrownBy(() -> shared.bind(one))
                .hasMessageContaining("use shared counter job_epoch, but job 1 at epoch 1 of jobs does not");
        assertThatThrownBy(() -> shared.batch(one)).hasMessageContaining("does not. Build the JobTable");
    }

    @ParameterizedTest
    @EnumSource
    void rowsAcceptOnlyTokensOfTheirDeclaredCounter(TestDatabase database) throws Exception {
        JobService service = JobService.on(database);
        service.enqueue(1, 2);
        service.stock("1", 10);
        FencingToken perJob = service.claim(1).token();
        FencingToken shared = Arbiter.of(service.dataSource, service.sharedCounter())
                .claim(JobId.of(2), "w", MINUTE)
                .orElseThrow()
                .token();
        FencedRows rows = FencedRows.of("inventory").where("quantity > 0");

        for (FencingToken token : List.of(perJob, shared)) {
            assertThatThrownBy(() -> setAll(rows).bind(token))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageStartingWith(
                            "Cannot bind " + token + ": several jobs may write inventory where quantity > 0.")
                    .hasMessageContaining(".ofOneJob()");
            assertThat(setAll(rows.ofOneJob()).bind(token)).isNotNull();
            assertThat(setAll(FencedRows.of("inventory").where("job_id = :job")).bind(token))
                    .isNotNull();
        }
        assertThat(setAll(rows.sharedCounter("job_epoch")).bind(shared)).isNotNull();
        assertThatThrownBy(() -> setAll(rows.sharedCounter("other_epoch")).bind(shared))
                .hasMessageContaining("does not. Build the JobTable");
    }

    private static FencedStatement setAll(FencedRows rows) {
        return FencedStatement.bulk("UPDATE inventory SET quantity = 0, writer_epoch = :epoch", rows);
    }

    private static FencingToken claimTimes(JobService service, Arbiter arbiter, long job, int times) throws Exception {
        FencingToken token =
                arbiter.claim(JobId.of(job), "w", MINUTE).orElseThrow().token();
        for (int i = 1; i < times; i++) {
            service.lapse(job);
            token = arbiter.claim(JobId.of(job), "w", MINUTE).orElseThrow().token();
        }
        service.lapse(job);
        return token;
    }
}
