package dev.fencing.runtime;

import static dev.fencing.runtime.JobService.MINUTE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fencing.runtime.internal.jdbc.Jdbc;
import dev.fencing.runtime.internal.job.JobSpec;
import java.sql.Connection;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A new constant name may be that of a renamed job, so it begins above every epoch in the lease table. */
class NewNameTest {

    private static final JobSpec KEYED = JobSpec.DEFAULTS.by("worker", MINUTE);
    private static final JobSpec CONSTANT = KEYED.withConstantName(true);

    @ParameterizedTest
    @EnumSource
    void onlyAConstantNameBeginsAboveTheOthers(TestDatabase database) throws Exception {
        JobService service = JobService.withShippedTables(database);
        try (LeaseKeeper keeper = LeaseKeeper.of(Arbiter.of(service.dataSource, JobTable.of("fencing_lease")))) {
            assertThat(epoch(keeper, CONSTANT, "old")).isEqualTo(1);
            service.execute("UPDATE fencing_lease SET lease_epoch = 5000000000");

            assertThat(epoch(keeper, CONSTANT, "new")).isEqualTo(5_000_000_001L);
            assertThat(epoch(keeper, KEYED, "order-7")).isEqualTo(1);
            assertThat(epoch(keeper, CONSTANT, "new")).isEqualTo(5_000_000_002L);
            assertThat(epoch(keeper, CONSTANT, "old"))
                    .as("a name that has a row")
                    .isEqualTo(5_000_000_001L);
        }
    }

    @ParameterizedTest
    @EnumSource
    void itDoesNotWaitForARowThatAPausedWorkerHasLocked(TestDatabase database) throws Exception {
        JobService service = JobService.withShippedTables(database);
        try (LeaseKeeper keeper = LeaseKeeper.of(Arbiter.of(service.dataSource, JobTable.of("fencing_lease")));
                Connection paused = service.dataSource.getConnection()) {
            assertThat(epoch(keeper, CONSTANT, "old")).isEqualTo(1);
            paused.setAutoCommit(false);
            Jdbc.update(paused, "UPDATE fencing_lease SET lease_epoch = 9 WHERE id = 'old'");

            assertThat(epoch(keeper, CONSTANT, "new")).isEqualTo(2);
            paused.rollback();
        }
    }

    private static long epoch(LeaseKeeper keeper, JobSpec job, String name) throws Exception {
        AtomicLong epoch = new AtomicLong();
        assertThat(keeper.jobs().run(job, name, run -> epoch.set(run.token().epoch())))
                .isTrue();
        return epoch.get();
    }
}
