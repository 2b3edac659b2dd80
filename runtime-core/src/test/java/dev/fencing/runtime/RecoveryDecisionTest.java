package dev.fencing.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fencing.runtime.internal.job.JobSpec;
import dev.fencing.runtime.internal.job.Recovery;
import dev.fencing.runtime.internal.job.Timer;
import dev.fencing.runtime.internal.store.LeaseRow;
import dev.fencing.runtime.internal.store.WorkerColumn;
import dev.fencing.runtime.internal.store.WorkerColumn.Owner;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** May this run be resumed here and now? The lease is 30 seconds, and the maximum wait an hour. */
class RecoveryDecisionTest {

    private static final Owner JOB = new Owner("shop", "0000000a", "0300");

    private static final Map<String, Owner> OWNERS = Map.of(
            "own", JOB,
            "renamed", new Owner("shop", "0000000b", "15000300"),
            "rescheduled", new Owner("shop", "0000000a", "hour"),
            "sibling", new Owner("shop", "0000000b", "mnth"),
            "foreign", new Owner("bank", "0000000a", "0300"),
            "code", Owner.NONE);

    @ParameterizedTest(name = "{arguments}")
    @CsvSource(delimiter = '|', textBlock = """
            # row       | begun by    | its mode      | job's mode    | attempt | age  | ended | timer     | call  | last here | decision
            ABSENT      | nobody      | WAIT          | RESUME_LOST   | 1 | 0    | 0   | ACTIVE    | true  | false | NOTHING
            SUCCEEDED   | own         | RESUME_LOST   | RESUME_LOST   | 1 | 100  | 100 | ACTIVE    | true  | false | NOTHING
            IN_INTERVAL | own         | RESUME_LOST   | RESUME_LOST   | 1 | 100  | 100 | ACTIVE    | true  | false | NOTHING
            POSTPONED   | own         | REPEAT_FAILED | REPEAT_FAILED | 1 | 100  | 100 | ACTIVE    | true  | false | NOTHING
            HELD        | own         | RESUME_LOST   | RESUME_LOST   | 1 | 100  | 0   | ACTIVE    | true  | false | WAIT
            # Only its own run.
            EXPIRED     | own         | RESUME_LOST   | RESUME_LOST   | 1 | 100  | 0   | ACTIVE    | false | false | RESUME
            EXPIRED     | renamed     | RESUME_LOST   | RESUME_LOST   | 1 | 100  | 0   | ACTIVE    | false | false | RESUME
            EXPIRED     | rescheduled | RESUME_LOST   | RESUME_LOST   | 1 | 100  | 0   | ACTIVE    | false | false | RESUME
            EXPIRED     | sibling     | RESUME_LOST   | RESUME_LOST   | 1 | 100  | 60  | ACTIVE    | false | false | NOT_ITS_RUN
            EXPIRED     | foreign     | RESUME_LOST   | RESUME_LOST   | 1 | 100  | 60  | ACTIVE    | false | false | NOT_ITS_RUN
            EXPIRED     | code        | REPEAT_FAILED | REPEAT_FAILED | 1 | 100  | 60  | ACTIVE    | false | false | NOT_ITS_RUN
            EXPIRED     | nobody      | WAIT          | REPEAT_FAILED | 1 | 100  | 60  | ACTIVE    | false | false | NOT_ITS_RUN
            RELEASED    | nobody      | WAIT          | REPEAT_FAILED | 1 | 100  | 60  | ACTIVE    | false | false | NOT_ITS_RUN
            EXPIRED     | nobody      | WAIT          | REPEAT_FAILED | 1 | 100  | 59  | ACTIVE    | false | false | WAIT
            EXPIRED     | foreign     | RESUME_LOST   | RESUME_LOST   | 2 | 200  | 149 | ACTIVE    | false | false | WAIT
            # A call that was skipped is made again, whoever held the name.
            EXPIRED     | nobody      | WAIT          | RESUME_LOST   | 1 | 9000 | 0   | ABSENT    | true  | false | RESUME
            RELEASED    | nobody      | WAIT          | REPEAT_FAILED | 1 | 100  | 0   | NOT_YET   | true  | false | RESUME
            EXPIRED     | own         | RESUME_LOST   | RESUME_LOST   | 1 | 100  | 0   | CANCELLED | true  | false | WAIT
            # An exception is not a crash.
            FAILED      | own         | RESUME_LOST   | RESUME_LOST   | 1 | 100  | 30  | ACTIVE    | true  | false | THREW
            FAILED      | own         | RESUME_LOST   | RESUME_LOST   | 1 | 100  | 29  | ACTIVE    | true  | false | WAIT
            FAILED      | own         | REPEAT_FAILED | RESUME_LOST   | 1 | 100  | 30  | ACTIVE    | false | false | THREW
            FAILED      | own         | RESUME_LOST   | REPEAT_FAILED | 1 | 100  | 30  | ACTIVE    | false | false | THREW
            FAILED      | own         | REPEAT_FAILED | REPEAT_FAILED | 1 | 100  | 0   | ACTIVE    | false | false | RESUME
            RELEASED    | nobody      | WAIT          | RESUME_LOST   | 1 | 100  | 30  | ACTIVE    | true  | false | THREW
            RELEASED    | own         | RESUME_LOST   | RESUME_LOST   | 1 | 100  | 0   | ACTIVE    | false | false | RESUME
            # Only when its timer could fire.
            EXPIRED     | own         | RESUME_LOST   | RESUME_LOST   | 1 | 900  | 800 | NOT_YET   | false | false | WAIT
            EXPIRED     | own         | RESUME_LOST   | RESUME_LOST   | 1 | 100  | 59  | ABSENT    | false | false | WAIT
            EXPIRED     | own         | RESUME_LOST   | RESUME_LOST   | 1 | 100  | 60  | ABSENT    | false | false | NOT_SCHEDULED
            EXPIRED     | own         | RESUME_LOST   | RESUME_LOST   | 1 | 100  | 60  | CANCELLED | false | false | NOT_SCHEDULED
            EXPIRED     | own         | RESUME_LOST   | RESUME_LOST   | 1 | 3601 | 0   | ACTIVE    | false | false | TOO_OLD
            EXPIRED     | own         | RESUME_LOST   | RESUME_LOST   | 1 | 3601 | 0   | NOT_YET   | false | false | TOO_OLD
            # Attempts are bounded and spaced.
            EXPIRED     | own         | RESUME_LOST   | RESUME_LOST   | 1 | 100  | 29  | ACTIVE    | false | true  | WAIT
            EXPIRED     | own         | RESUME_LOST   | RESUME_LOST   | 1 | 100  | 30  | ACTIVE    | false | true  | RESUME
            EXPIRED     | own         | RESUME_LOST   | RESUME_LOST   | 2 | 900  | 89  | ACTIVE    | false | false | WAIT
            EXPIRED     | own         | RESUME_LOST   | RESUME_LOST   | 2 | 900  | 90  | ACTIVE    | false | false | RESUME
            EXPIRED     | own         | RESUME_LOST   | RESUME_LOST   | 4 | 900  | 359 | ACTIVE    | true  | false | WAIT
            EXPIRED     | own         | RESUME_LOST   | RESUME_LOST   | 4 | 900  | 360 | ACTIVE    | true  | false | RESUME
            EXPIRED     | own         | RESUME_LOST   | RESUME_LOST   | 5 | 900  | 0   | ACTIVE    | true  | false | OUT_OF_ATTEMPTS
            """)
    void decides(
            LeaseRow.State state,
            String begunBy,
            JobSpec.Mode rowMode,
            JobSpec.Mode jobMode,
            int attempt,
            long age,
            long ended,
            Timer.State timer,
            boolean hasCall,
            boolean wasLastWorker,
            Recovery.Decision expected) {
        Optional<WorkerColumn.Run> run = Optional.ofNullable(OWNERS.get(begunBy))
                .map(owner ->
                        new WorkerColumn.Run(owner, rowMode == JobSpec.Mode.REPEAT_FAILED, false, Instant.EPOCH, 0));
        LeaseRow row = new LeaseRow(
                state,
                1,
                WorkerColumn.of("w", run, WorkerColumn.Mark.NONE, attempt),
                Duration.ofSeconds(age),
                Duration.ofSeconds(age),
                Duration.ofSeconds(ended),
                true,
                Optional.empty());
        JobSpec job = JobSpec.DEFAULTS
                .declaredAs("job", JOB)
                .by("here", Duration.ofSeconds(30))
                .with(new JobSpec.IfHeld(jobMode, Duration.ofHours(1)));

        assertThat(Recovery.decide(row, job, new Recovery.Here(timer, hasCall, wasLastWorker)))
                .isEqualTo(expected);
    }

    /** Workers of 0.4.0 look for the method's mark anywhere, and for the attempt at the end. */
    @Test
    void theWorkerColumnKeepsItsFormat() {
        String text = "pid-7@web-1 #5e1f09c2 [run:c:1k3f9a2:b80x:mjp3k2l1:3] (reported) (attempt 2)";
        WorkerColumn.Run run = new WorkerColumn.Run(
                new Owner("1k3f9a2", "5e1f09c2", "b80x"),
                false,
                false,
                Instant.ofEpochMilli(Long.parseLong("mjp3k2l1", 36)),
                3);

        assertThat(WorkerColumn.parse(text))
                .isEqualTo(WorkerColumn.of("pid-7@web-1", Optional.of(run), WorkerColumn.Mark.REPORTED, 2));
        assertThat(WorkerColumn.parse(text).text(100)).isEqualTo(text);
        assertThat(WorkerColumn.parse(text).text(text.length() - 6)).isEqualTo("..." + text.substring(9));
        assertThat(WorkerColumn.parse(text).text(40)).isEqualTo("pid-7@web-1 (reported) (attempt 2)");
        assertThat(WorkerColumn.parse("pid-7@web-1 #5e1f09c2 (attempt 4)"))
                .isEqualTo(WorkerColumn.of("pid-7@web-1 #5e1f09c2", Optional.empty(), WorkerColumn.Mark.NONE, 4));
    }
}
