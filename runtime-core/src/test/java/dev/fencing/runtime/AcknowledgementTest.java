package dev.fencing.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fencing.runtime.internal.jdbc.Jdbc;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Renewals, completions, failures, retries and releases need the job's current epoch. Only a claim changes it. */
@Tag("slow")
class AcknowledgementTest {

    private static final Duration MINUTE = Duration.ofMinutes(1);

    @ParameterizedTest
    @EnumSource
    void theHolderRenewsAndCompletes(TestDatabase database) throws Exception {
        JobService service = JobService.on(database);
        service.enqueue(7);
        Arbiter arbiter = service.arbiter();
        FencingToken token = service.claimAndLapse(7).token();

        assertThat(arbiter.renew(token, MINUTE)).isEqualTo(new Acknowledgement.Accepted(token));
        assertThat(arbiter.claim(JobId.of(7), "other", MINUTE)).isEmpty();
        assertThat(arbiter.complete(token)).isEqualTo(new Acknowledgement.Accepted(token));
        assertThat(service.text("SELECT status FROM jobs")).isEqualTo("done");
        assertThat(service.number("SELECT lease_epoch FROM jobs")).isEqualTo(1);
        assertThat(arbiter.complete(token)).isEqualTo(new Acknowledgement.NotHeld(token, "done"));
        assertThat(arbiter.claim(JobId.of(7), "other", MINUTE)).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void everyOperationOfASupersededHolderIsRefused(TestDatabase database) throws Exception {
        JobService service = JobService.on(database);
        service.enqueue(7);
        Arbiter arbiter = service.arbiter();
        FencingToken stale = service.claimAndLapse(7).token();
        FencingToken current = service.claim(7).token();
        Acknowledgement refused = new Acknowledgement.Superseded(stale, 2);

        assertThat(arbiter.renew(stale, MINUTE)).isEqualTo(refused);
        assertThat(arbiter.complete(stale)).isEqualTo(refused);
        assertThat(arbiter.fail(stale)).isEqualTo(refused);
        assertThat(arbiter.retryLater(stale, MINUTE)).isEqualTo(refused);
        assertThat(arbiter.release(stale)).isEqualTo(refused);
        Acknowledgement confirmed = service.inTransaction(connection -> arbiter.confirm(connection, stale));
        assertThat(confirmed).isEqualTo(refused);
        assertThatThrownBy(() -> arbiter.complete(stale).orThrow())
                .isInstanceOfSatisfying(FencedOutException.class, e -> {
                    assertThat(e.token()).isEqualTo(stale);
                    assertThat(e.storedEpoch()).hasValue(2);
                })
                .hasMessage("superseded: job 7 at epoch 1 of jobs was taken over by epoch 2");
        assertThat(arbiter.complete(current).isAccepted()).isTrue();
    }

    @ParameterizedTest
    @EnumSource
    void aTokenOfAnotherDatabaseIsRefused(TestDatabase database) throws Exception {
        JobService one = JobService.on(database);
        JobService other = JobService.on(database);
        one.enqueue(7);
        other.enqueue(7);
        FencingToken token = one.claim(7).token();
        FencingToken foreign = other.claim(7).token();

        assertThat(token).isNotEqualTo(foreign);
        assertThatThrownBy(() -> one.arbiter().complete(foreign))
                .isInstanceOf(IllegalArgumentException.class)
                .message()
                .containsIgnoringCase(other.schema)
                .contains("was not claimed from job table jobs")
                .containsIgnoringCase(one.schema);
        assertThat(one.pooled().arbiter().complete(token).isAccepted())
                .as("the same database through another pool")
                .isTrue();
    }

    @ParameterizedTest
    @EnumSource
    void aRenewalDoesNotReacquireAJob(TestDatabase database) throws Exception {
        JobService service = JobService.on(database);
        service.enqueue(1, 2);
        Arbiter arbiter = service.arbiter();
        FencingToken released = service.claim(1).token();
        FencingToken rescued = service.claimAndLapse(2).token();
        arbiter.release(released).orThrow();
        assertThat(arbiter.rescue()).isEqualTo(1);

        assertThat(arbiter.renew(released, MINUTE)).isEqualTo(new Acknowledgement.NotHeld(released, "pending"));
        assertThat(arbiter.renew(rescued, MINUTE)).isEqualTo(new Acknowledgement.NotHeld(rescued, "pending"));
        assertThatThrownBy(() -> arbiter.renew(rescued, MINUTE).orThrow())
                .hasMessageContaining("no longer held: job 2 at epoch 1 of jobs now has the status 'pending'");
        assertThat(service.claim(2).token().epoch()).isEqualTo(2);
    }

    @ParameterizedTest
    @EnumSource
    @Timeout(30)
    void aStaleRenewalWaitsAtMostOneLeaseForALockedRow(TestDatabase database) throws Exception {
        JobService service = JobService.on(database);
        service.enqueue(7);
        FencingToken stale = service.claimAndLapse(7).token();
        service.claim(7);
        try (Connection holder = service.dataSource.getConnection()) {
            holder.setAutoCommit(false);
            Jdbc.execute(holder, "UPDATE jobs SET worker = 'x' WHERE id = 7");

            assertThatThrownBy(() -> service.arbiter().renew(stale, Duration.ofSeconds(1)))
                    .isInstanceOf(SQLException.class);

            holder.rollback();
        }
        assertThat(service.arbiter().renew(stale, MINUTE)).isEqualTo(new Acknowledgement.Superseded(stale, 2));
    }

    @ParameterizedTest
    @EnumSource
    void neitherRetryNorRescueMovesTheEpoch(TestDatabase database) throws Exception {
        JobService service = JobService.on(database);
        service.enqueue(7);
        Arbiter arbiter = service.arbiter();

        arbiter.retryLater(service.claim(7).token(), Duration.ZERO).orThrow();
        assertThat(service.number("SELECT lease_epoch FROM jobs")).isEqualTo(1);
        FencingToken second = service.claim(7).token();
        assertThat(second.epoch()).isEqualTo(2);
        arbiter.retryLater(second, MINUTE).orThrow();
        assertThat(arbiter.claim(JobId.of(7), "w", MINUTE)).isEmpty();
        assertThat(service.number("SELECT lease_epoch FROM jobs")).isEqualTo(2);
    }

    @ParameterizedTest
    @EnumSource
    void aFailedJobIsNotClaimedAgain(TestDatabase database) throws Exception {
        JobService service = JobService.on(database);
        service.enqueue(7);
        service.arbiter().fail(service.claim(7).token()).orThrow();
        assertThat(service.text("SELECT status FROM jobs")).isEqualTo("failed");
        assertThat(service.arbiter().claimDue(1, "w", MINUTE)).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void aDeletedJobIsMissing(TestDatabase database) throws Exception {
        JobService service = JobService.on(database);
        service.enqueue(7);
        FencingToken token = service.claim(7).token();
        service.execute("DELETE FROM jobs");
        assertThat(service.arbiter().complete(token)).isEqualTo(new Acknowledgement.MissingJob(token));
    }

    /** Each worker completes its job while the others are claiming their next jobs. */
    @ParameterizedTest
    @EnumSource
    void concurrentWorkersCompleteEachJobOnce(TestDatabase database) throws Exception {
        JobService service = JobService.on(database).pooled();
        service.enqueue(LongStream.rangeClosed(1, 400).toArray());
        Arbiter arbiter = service.arbiter();

        List<JobId> run = ClaimTest.inParallel(8, () -> {
            List<JobId> mine = new ArrayList<>();
            Optional<Claim> next = ClaimTest.retryIfAborted(() -> arbiter.claimDue(1, "w", MINUTE)).stream()
                    .findFirst();
            while (next.isPresent()) {
                FencingToken token = next.get().token();
                mine.add(token.jobId());
                ClaimTest.retryIfAborted(() -> arbiter.complete(token)).orThrow();
                next = ClaimTest.retryIfAborted(() -> arbiter.claimDue(1, "w", MINUTE)).stream()
                        .findFirst();
            }
            return mine;
        });

        assertThat(run).hasSize(400).doesNotHaveDuplicates();
        assertThat(service.number("SELECT COUNT(*) FROM jobs WHERE status = 'done' AND lease_epoch = 1"))
                .isEqualTo(400);
    }

    @ParameterizedTest
    @EnumSource
    void completionCommitsAndRollsBackWithTheCallersTransaction(TestDatabase database) throws Exception {
        JobService service = JobService.on(database);
        service.enqueue(7);
        FencingToken token = service.claim(7).token();
        assertThatThrownBy(() -> service.inTransaction(connection -> {
                    Internals.complete(service.arbiter(), connection, token).orThrow();
                    throw new IllegalStateException("handler failed");
                }))
                .hasMessage("handler failed");
        assertThat(service.text("SELECT status FROM jobs")).isEqualTo("claimed");

        service.inTransaction(connection -> {
            Internals.complete(service.arbiter(), connection, token).orThrow();
            return token;
        });
        assertThat(service.text("SELECT status FROM jobs")).isEqualTo("done");
    }

    @ParameterizedTest
    @EnumSource(names = {"MARIADB", "MYSQL_DRIVER"})
    void twoRenewalsInOneClockTickSucceedIfTheDriverCountsChangedRows(TestDatabase database) throws Exception {
        JobService service = JobService.on(database, "&useAffectedRows=true");
        service.execute("ALTER TABLE jobs MODIFY lease_expires_at TIMESTAMP NULL");
        service.enqueue(7);
        FencingToken token = service.claim(7).token();
        for (int i = 0; i < 20; i++) {
            assertThat(service.arbiter().renew(token, MINUTE).isAccepted()).isTrue();
        }
    }

    @Test
    void aTokenOfAnotherTableIsRefused() throws Exception {
        JobService service = JobService.on(TestDatabase.H2);
        service.enqueue(7);
        FencingToken token = service.claim(7).token();
        Arbiter other = Arbiter.of(service.dataSource, JobTable.of("other_jobs"));
        assertThatThrownBy(() -> other.complete(token))
                .hasMessage("job 7 at epoch 1 of jobs was not claimed from job table other_jobs");
    }
}
