package dev.fencing.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fencing.runtime.internal.jdbc.Jdbc;
import dev.fencing.runtime.internal.operations.EpochReset;
import dev.fencing.runtime.internal.store.ClaimScanCursor;
import java.sql.Connection;
import java.sql.SQLTransactionRollbackException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** A job has one holder at a time, and each claim has a greater epoch than the last. */
class ClaimTest {

    private static final Duration MINUTE = Duration.ofMinutes(1);

    @ParameterizedTest
    @EnumSource
    void aPendingJobIsClaimedOnce(TestDatabase database) throws Exception {
        JobService service = JobService.on(database);
        service.enqueue(7);
        Arbiter arbiter = service.arbiter();

        Claim claim = arbiter.claim(JobId.of(7), "a", MINUTE).orElseThrow();

        assertThat(claim.token().epoch()).isEqualTo(1);
        assertThat(claim.token().jobId()).isEqualTo(JobId.of(7));
        assertThat(claim.remaining()).isLessThanOrEqualTo(MINUTE).isGreaterThan(Duration.ofSeconds(50));
        assertThat(arbiter.claim(JobId.of(7), "b", MINUTE)).isEmpty();
        assertThat(arbiter.claimDue(10, "b", MINUTE)).isEmpty();
        assertThat(service.text("SELECT worker FROM jobs")).isEqualTo("a");
    }

    @ParameterizedTest
    @EnumSource
    void aLapsedClaimIsTakenOverWithTheNextEpoch(TestDatabase database) throws Exception {
        JobService service = JobService.on(database);
        service.enqueue(7);
        FencingToken first = service.claimAndLapse(7).token();

        FencingToken second = service.claim(7).token();
        service.lapse(7);
        FencingToken third = service.arbiter().claimDue(1, "c", MINUTE).get(0).token();

        assertThat(first.epoch()).isOne();
        assertThat(second.epoch()).isEqualTo(2);
        assertThat(third.epoch()).isEqualTo(3);
    }

    @ParameterizedTest
    @EnumSource
    void onlyDueJobsAreClaimedAndNoMoreThanAskedFor(TestDatabase database) throws Exception {
        JobService service = JobService.on(database);
        service.enqueue(LongStream.rangeClosed(1, 20).toArray());
        Arbiter arbiter = service.arbiter();
        service.inTransaction(connection -> {
            arbiter.enqueue(connection, JobId.of(99), MINUTE);
            return connection;
        });

        List<Claim> three = arbiter.claimDue(3, "a", MINUTE);
        List<Claim> rest = arbiter.claimDue(100, "a", MINUTE);

        assertThat(three).hasSize(3);
        assertThat(rest).hasSize(17);
        assertThat(service.text("SELECT status FROM jobs WHERE id = 99")).isEqualTo("pending");
        assertThat(arbiter.claim(JobId.of(99), "a", MINUTE)).isEmpty();
        assertThat(arbiter.claim(JobId.of(12345), "a", MINUTE)).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void lockedJobsAreSkippedWithoutWaiting(TestDatabase database) throws Exception {
        JobService service = JobService.on(database);
        service.enqueue(1, 2, 3);
        try (Connection other = service.dataSource.getConnection()) {
            other.setAutoCommit(false);
            Jdbc.execute(other, "UPDATE jobs SET worker = 'busy' WHERE id = 2");

            List<Claim> claims = service.arbiter().claimDue(10, "a", MINUTE);

            assertThat(claims).extracting(Claim::jobId).containsExactlyInAnyOrder(JobId.of(1), JobId.of(3));
            other.rollback();
        }
    }

    @ParameterizedTest
    @EnumSource
    void concurrentClaimsOfOneJobNeverGetTheSameEpoch(TestDatabase database) throws Exception {
        JobService service = JobService.on(database);
        service.enqueue(7);
        Arbiter arbiter = service.arbiter();
        List<Long> epochs = inParallel(16, () -> {
            List<Long> mine = new ArrayList<>();
            for (int i = 0; i < 12; i++) {
                Optional<Claim> claim = arbiter.claim(JobId.of(7), "w", MINUTE);
                if (claim.isPresent()) {
                    FencingToken token = claim.get().token();
                    mine.add(token.epoch());
                    arbiter.release(token).orThrow();
                }
            }
            return mine;
        });

        assertThat(epochs).isNotEmpty().doesNotHaveDuplicates();
        assertThat(epochs.stream().mapToLong(Long::longValue).max()).hasValue(epochs.size());
        assertThat(service.number("SELECT lease_epoch FROM jobs")).isEqualTo(epochs.size());
    }

    @ParameterizedTest
    @EnumSource
    void concurrentClaimsOfDueJobsNeverGetTheSameJob(TestDatabase database) throws Exception {
        JobService service = JobService.on(database);
        service.enqueue(LongStream.rangeClosed(1, 300).toArray());
        Arbiter arbiter = service.arbiter();
        List<JobId> claimed = inParallel(8, () -> {
            List<JobId> mine = new ArrayList<>();
            int idle = 0;
            while (idle < 3) {
                List<Claim> claims = retryIfAborted(() -> arbiter.claimDue(7, "w", MINUTE));
                assertThat(claims).hasSizeLessThanOrEqualTo(7);
                idle = claims.isEmpty() ? idle + 1 : 0;
                claims.forEach(claim -> mine.add(claim.jobId()));
            }
            return mine;
        });

        assertThat(claimed).hasSize(300).doesNotHaveDuplicates();
        Set<Long> epochs = new HashSet<>(service.numbers("SELECT lease_epoch FROM jobs"));
        assertThat(epochs).containsExactly(1L);
    }

    /**
     * On PostgreSQL, a claim usually scans only from the {@link ClaimScanCursor} on. It must still find earlier jobs.
     */
    @ParameterizedTest
    @EnumSource
    void jobsInsertedAheadOfABusyQueueAreClaimedWithinASecond(TestDatabase database) throws Exception {
        JobService service = JobService.on(database);
        service.enqueue(LongStream.rangeClosed(1, 400).toArray());
        Arbiter arbiter = service.arbiter();
        FencingToken lapsed = arbiter.claimDue(1, "w", MINUTE).get(0).token();
        assertThat(arbiter.claimDue(1, "w", MINUTE)).hasSize(1);
        service.lapse((Long) lapsed.jobId().value());
        service.enqueue(999);
        service.execute("UPDATE jobs SET run_at = run_at - INTERVAL " + (database.isMariaDb() ? "1 HOUR" : "'1' HOUR")
                + " WHERE id = 999");

        Set<JobId> claimed = new HashSet<>();
        long end = System.nanoTime() + Duration.ofSeconds(20).toNanos();
        while (!claimed.containsAll(Set.of(lapsed.jobId(), JobId.of(999))) && System.nanoTime() < end) {
            arbiter.claimDue(1, "w", MINUTE).forEach(claim -> claimed.add(claim.jobId()));
            Thread.sleep(10);
        }
        assertThat(claimed).contains(lapsed.jobId(), JobId.of(999)).hasSizeLessThan(300);
    }

    @ParameterizedTest
    @EnumSource
    void idsMayBeTextOrUuid(TestDatabase database) throws Exception {
        JobService service = JobService.on(database);
        service.execute(
                service.ddl(
                        "CREATE TABLE named_jobs (name VARCHAR(40) PRIMARY KEY, state VARCHAR(9) NOT NULL,"
                                + " due {timestamp} NOT NULL, epoch BIGINT DEFAULT 0 NOT NULL, lease {timestamp} NULL, holder VARCHAR(9))"));
        JobTable jobs = JobTable.newBuilder("named_jobs")
                .idColumn("name")
                .statusColumn("state")
                .runAtColumn("due")
                .epochColumn("epoch")
                .leaseColumn("lease")
                .workerColumn("holder")
                .statuses("ready", "running", "over", "broken")
                .build();
        Arbiter arbiter = Arbiter.of(service.dataSource, jobs);
        service.inTransaction(connection -> {
            arbiter.enqueue(connection, JobId.of("nightly"), Duration.ZERO);
            return connection;
        });

        Claim claim = arbiter.claimDue(5, "w", MINUTE).get(0);
        assertThat(claim.jobId()).isEqualTo(JobId.of("nightly"));
        assertThat(arbiter.complete(claim.token()).isAccepted()).isTrue();
        assertThat(service.text("SELECT state FROM named_jobs")).isEqualTo("over");
    }

    /** For these column types, drivers return BigDecimal, BigInteger or Short instead of Long. */
    @ParameterizedTest
    @CsvSource({
        "POSTGRESQL, ALTER id TYPE NUMERIC(19)",
        "MARIADB, MODIFY id BIGINT UNSIGNED",
        "MARIADB, MODIFY id SMALLINT",
        "MYSQL_DRIVER, MODIFY id BIGINT UNSIGNED",
        "H2, ALTER id SET DATA TYPE NUMERIC(19)"
    })
    void anyWholeNumberMayBeTheKey(TestDatabase database, String key) throws Exception {
        JobService service = JobService.on(database);
        service.execute("ALTER TABLE jobs " + key);
        service.enqueue(7);

        FencingToken token = service.arbiter().claimDue(1, "w", MINUTE).get(0).token();

        assertThat(token.jobId()).isEqualTo(JobId.of(7));
        assertThat(service.arbiter().complete(token).isAccepted()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"POSTGRESQL, ALTER status TYPE job_status USING status::job_status", "MARIADB, MODIFY status {enum}"})
    void theStatusMayBeAnEnum(TestDatabase database, String column) throws Exception {
        JobService service = JobService.on(database);
        String statuses = "ENUM ('pending', 'claimed', 'done', 'failed')";
        if (database == TestDatabase.POSTGRESQL) {
            service.execute("CREATE TYPE job_status AS " + statuses);
        }
        service.execute("ALTER TABLE jobs " + column.replace("{enum}", statuses));
        service.enqueue(7);
        Arbiter arbiter = service.arbiter();

        arbiter.release(service.claim(7).token()).orThrow();
        FencingToken token = arbiter.claimDue(1, "w", MINUTE).get(0).token();
        arbiter.renew(token, MINUTE).orThrow();
        service.lapse(7);
        assertThat(arbiter.rescue()).isEqualTo(1);
        assertThat(EpochReset.of(arbiter).runAll()).isEqualTo(1_000_000_002);
        arbiter.complete(service.claim(7).token()).orThrow();

        assertThat(service.text("SELECT status FROM jobs")).isEqualTo("done");
    }

    @Test
    void aDueTimeMayBeNegativeInfinity() throws Exception {
        JobService service = JobService.on(TestDatabase.POSTGRESQL);
        service.enqueue(1, 2, 3);
        service.execute("UPDATE jobs SET run_at = '-infinity'");
        Arbiter arbiter = service.arbiter();

        for (int i = 0; i < 3; i++) {
            assertThat(arbiter.claimDue(1, "w", MINUTE)).hasSize(1);
        }
    }

    @ParameterizedTest
    @EnumSource
    void aClaimNeedsAPositiveLimitAndLease(TestDatabase database) throws Exception {
        Arbiter arbiter = JobService.on(database).arbiter();
        assertThatThrownBy(() -> arbiter.claimDue(0, "w", MINUTE)).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> arbiter.claimDue(1, "w", Duration.ZERO)).hasMessageContaining("at least 1 ms");
    }

    /** Retries if the database aborts the claim, as MariaDB occasionally does. Nothing was claimed in that case. */
    static <T> T retryIfAborted(Callable<T> claim) throws Exception {
        for (int attempt = 0; attempt < 10; attempt++) {
            try {
                return claim.call();
            } catch (SQLTransactionRollbackException aborted) {
                Thread.onSpinWait();
            }
        }
        return claim.call();
    }

    /** Runs the task on many threads at once, and combines their results. */
    static <T> List<T> inParallel(int threads, Callable<List<T>> work) throws Exception {
        ExecutorService pool = Executors.newFixedThreadPool(threads);
        try {
            List<T> all = new ArrayList<>();
            for (Future<List<T>> future : pool.invokeAll(java.util.Collections.nCopies(threads, work))) {
                all.addAll(future.get());
            }
            return all;
        } finally {
            pool.shutdownNow();
        }
    }
}
