package dev.fencing.runtime;

import static dev.fencing.runtime.JobService.MINUTE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fencing.runtime.internal.job.JobSpec;
import dev.fencing.runtime.internal.store.Tick;
import dev.fencing.runtime.internal.store.WorkerColumn.Owner;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Each statement that claims a name refuses a tick that another instance has done, and nothing else. */
class TickTest {

    private static final Owner REPORT = new Owner("shop", "0000000a", "");
    private static final Instant NOON = Instant.parse("2030-01-01T12:00:00Z");

    @ParameterizedTest
    @EnumSource
    void withACounterForEachName(TestDatabase database) throws Exception {
        onlyATickOfAnotherInstanceIsSkipped(JobService.withShippedTables(database), JobTable.of("fencing_lease"));
    }

    @ParameterizedTest
    @EnumSource
    void withASharedCounter(TestDatabase database) throws Exception {
        onlyATickOfAnotherInstanceIsSkipped(
                JobService.withShippedTables(database),
                JobTable.newBuilder("fencing_lease").sharedCounter("job_epoch").build());
    }

    private static void onlyATickOfAnotherInstanceIsSkipped(JobService service, JobTable table) throws Exception {
        try (LeaseKeeper first = LeaseKeeper.of(Arbiter.of(service.dataSource, table));
                LeaseKeeper second = LeaseKeeper.of(Arbiter.of(service.dataSource, table))) {
            assertThat(runs(first, at(REPORT, 0))).isTrue();
            assertThat(runs(second, at(REPORT, 0))).as("on first use").isFalse();
            assertThat(runs(second, at(REPORT, 0))).as("of a known name").isFalse();
            JobSpec waiting = at(REPORT, 0).with(new JobSpec.IfHeld(JobSpec.Mode.WAIT, MINUTE));
            assertThat(runs(second, waiting)).as("a call that may wait").isFalse();
            assertThat(runs(first, at(REPORT, 0))).as("the same instance").isTrue();

            assertThat(runs(second, at(REPORT, 1))).as("the next tick").isTrue();
            assertThat(runs(first, at(REPORT, -3600))).as("an earlier tick").isTrue();
            assertThat(runs(second, at(new Owner("shop", "0000000b", ""), -3600)))
                    .as("another method")
                    .isTrue();
            assertThat(runs(first, at(new Owner("mail", "0000000b", ""), -3600)))
                    .as("another application")
                    .isTrue();
            assertThat(runs(second, JobSpec.DEFAULTS.by("worker", MINUTE)))
                    .as("a call by hand")
                    .isTrue();

            assertThatThrownBy(() -> first.jobs().run(at(REPORT, 2), "report", run -> {
                        throw new IllegalStateException("failed");
                    }))
                    .hasMessage("failed");
            assertThat(runs(second, at(REPORT, 2))).as("a tick that has failed").isTrue();
        }
    }

    private static JobSpec at(Owner job, int seconds) {
        return JobSpec.DEFAULTS.by("worker", MINUTE).withTick(Optional.of(Tick.of(job, NOON.plusSeconds(seconds))));
    }

    private static boolean runs(LeaseKeeper instance, JobSpec call) throws Exception {
        return instance.jobs().run(call, "report", run -> {});
    }
}
