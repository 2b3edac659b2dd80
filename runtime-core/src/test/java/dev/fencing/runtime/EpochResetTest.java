package dev.fencing.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fencing.runtime.internal.jdbc.Dialect;
import dev.fencing.runtime.internal.jdbc.Jdbc;
import dev.fencing.runtime.internal.operations.EpochReset;
import dev.fencing.runtime.internal.store.Claims;
import java.sql.Connection;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A reset advances the claim counter and the stored epochs together, and lowers none of them. */
@Tag("slow")
class EpochResetTest {

    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final FencedRows ROW_A = FencedRows.of("inventory").where("sku = 'A'");

    @ParameterizedTest
    @EnumSource
    void aCounterRestoredFromAnOldBackupCatchesUpWithTheRows(TestDatabase database) throws Exception {
        JobService service = JobService.on(database);
        service.enqueue(7);
        service.stock("A", 10);
        service.stock("B", 10);
        service.execute("UPDATE inventory SET writer_epoch = 40 WHERE sku = 'A'");
        FencingToken behind = service.claim(7).token();
        assertThat(service.set(behind, 1)).isInstanceOf(WriteOutcome.FencedOut.class);

        long epoch = EpochReset.of(service.arbiter()).rows(ROW_A).runAll();

        assertThat(epoch).isEqualTo(1_000_000_040);
        assertThat(service.number("SELECT lease_epoch FROM jobs")).isEqualTo(1_000_000_040);
        assertThat(service.numbers("SELECT writer_epoch FROM inventory ORDER BY sku"))
                .containsExactly(40L, 0L);
        assertThat(service.arbiter().complete(behind)).isEqualTo(new Acknowledgement.Superseded(behind, 1_000_000_040));
        FencingToken next = service.claim(7).token();
        assertThat(next.epoch()).isEqualTo(1_000_000_041);
        assertThat(service.set(next, 2).isApplied()).isTrue();
    }

    @ParameterizedTest
    @EnumSource
    void rowsThatAreBehindMoveForwardAndADoneJobStaysDone(TestDatabase database) throws Exception {
        JobService service = JobService.on(database);
        service.enqueue(7);
        service.stock("A", 10);
        service.arbiter().complete(service.claim(7).token()).orThrow();
        service.execute("UPDATE jobs SET lease_epoch = 9");

        Arbiter shared = Arbiter.of(service.dataSource, service.sharedCounter());
        assertThat(EpochReset.of(shared).rows(ROW_A).runAll()).isEqualTo(1_000_000_009);

        assertThat(service.number("SELECT writer_epoch FROM inventory")).isEqualTo(1_000_000_009);
        assertThat(service.text("SELECT status FROM jobs")).isEqualTo("done");
    }

    @ParameterizedTest
    @EnumSource
    void aSharedCounterIsResetForAllJobs(TestDatabase database) throws Exception {
        JobService service = JobService.on(database);
        Arbiter arbiter = Arbiter.of(service.dataSource, service.sharedCounter());
        service.enqueue(1, 2);
        service.stock("A", 10);
        FencingToken holder =
                arbiter.claim(JobId.of(1), "w", MINUTE).orElseThrow().token();
        service.execute("UPDATE inventory SET writer_epoch = 100");

        long epoch = EpochReset.of(arbiter).rows(FencedRows.of("inventory")).runAll();

        assertThat(epoch).isEqualTo(1_000_000_100);
        assertThat(arbiter.complete(holder)).isEqualTo(new Acknowledgement.Superseded(holder, 1_000_000_100));
        assertThat(arbiter.claim(JobId.of(2), "w", MINUTE).orElseThrow().token().epoch())
                .isEqualTo(1_000_000_101);
        assertThat(EpochReset.of(arbiter).gap(1).runAll()).isEqualTo(1_000_000_102);
    }

    @ParameterizedTest
    @EnumSource
    void aFailedResetChangesNeitherTheCounterNorTheRows(TestDatabase database) throws Exception {
        JobService service = JobService.on(database);
        service.enqueue(7);
        service.stock("A", 10);
        assertThatThrownBy(() -> EpochReset.of(service.arbiter())
                        .rows(ROW_A)
                        .rows(FencedRows.of("no_such_table"))
                        .runAll())
                .isInstanceOf(java.sql.SQLException.class);
        assertThat(service.number("SELECT lease_epoch FROM jobs")).isZero();
        assertThat(service.number("SELECT writer_epoch FROM inventory")).isZero();
        assertThatThrownBy(() -> EpochReset.of(service.arbiter()).rows(JobService.STOCK))
                .hasMessageContaining("can have no parameter");
    }

    @ParameterizedTest
    @EnumSource
    void aResetThatWouldOverflowIsRefused(TestDatabase database) throws Exception {
        JobService service = JobService.on(database);
        service.enqueue(7);
        service.stock("A", 10);
        service.execute("UPDATE inventory SET writer_epoch = " + Long.MAX_VALUE);

        assertThatThrownBy(() -> EpochReset.of(service.arbiter()).rows(ROW_A).runAll())
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("would overflow");
        assertThat(service.number("SELECT lease_epoch FROM jobs")).isZero();
    }

    @Test
    void aResetBlocksOtherUsersOfTheSequence() throws Exception {
        JobService service = JobService.on(TestDatabase.POSTGRESQL);
        JobTable jobs = service.sharedCounter();
        try (Connection reset = service.dataSource.getConnection();
                Connection other = service.dataSource.getConnection()) {
            reset.setAutoCommit(false);
            assertThat(Claims.of(Dialect.of(reset)).moveSharedCounter(reset, jobs.schema(), 50))
                    .isEqualTo(50);
            Jdbc.execute(other, "SET lock_timeout = '200ms'");

            assertThatThrownBy(() -> Jdbc.execute(other, "SELECT nextval('job_epoch')"))
                    .hasMessageContaining("lock timeout");

            reset.commit();
        }
        assertThat(service.number("SELECT nextval('job_epoch')")).isEqualTo(51);
    }

    @ParameterizedTest
    @EnumSource
    void allJobsJumpPastEpochsThatTheDatabaseHasLost(TestDatabase database) throws Exception {
        JobService service = JobService.on(database);
        service.enqueue(1, 2);
        service.stock("A", 10);
        service.claimAndLapse(1);
        service.claimAndLapse(1);
        FencingToken forgotten = service.claim(1).token();
        service.execute("UPDATE jobs SET lease_epoch = 0");

        long epoch = EpochReset.of(service.arbiter())
                .rows(FencedRows.of("inventory"))
                .runAll();

        assertThat(service.numbers("SELECT lease_epoch FROM jobs")).containsExactly(epoch, epoch);
        assertThat(service.number("SELECT writer_epoch FROM inventory")).isZero();
        service.set(service.claim(1).token(), 5).orThrow();
        assertThat(service.set(forgotten, 99)).isInstanceOf(WriteOutcome.FencedOut.class);
        assertThatThrownBy(() -> EpochReset.of(service.arbiter()).gap(0)).hasMessageContaining("at least 1");
    }
}
