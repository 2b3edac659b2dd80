package dev.fencing.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fencing.runtime.internal.claim.ClaimState;
import dev.fencing.runtime.internal.claim.NameClaimer;
import dev.fencing.runtime.internal.jdbc.Jdbc;
import dev.fencing.runtime.internal.operations.EpochReset;
import dev.fencing.runtime.internal.operations.JobOperations;
import dev.fencing.runtime.internal.operations.JobStatus;
import dev.fencing.runtime.internal.operations.JobStatus.State;
import dev.fencing.runtime.internal.store.LeaseRow;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Compares seeded sequences of runs and actions with a model in which the three facts of a name are separate fields.
 */
@Timeout(600)
@Tag("slow")
class OperatorModelTest {

    private static final Duration HOUR = Duration.ofHours(1);

    private enum Action {
        FIRE,
        RUN,
        STOP,
        PAUSE,
        BRIEF_PAUSE,
        UNPAUSE,
        PURGE,
        RESET
    }

    private enum Ending {
        SUCCESS,
        FAILURE,
        CRASH,
        STOP,
        PAUSE,
        RESET
    }

    @ParameterizedTest
    @EnumSource
    void anActionChangesOnlyWhatItNames(TestDatabase database) throws Exception {
        assertThat(walk(database, 3)).isGreaterThan(5);
    }

    @ParameterizedTest
    @EnumSource
    void alsoInManySequences(TestDatabase database) throws Exception {
        assertThat(walk(database, 24)).isGreaterThan(60);
    }

    /** Returns how many runs began. */
    private static int walk(TestDatabase database, int seeds) throws Exception {
        JobService service = JobService.withShippedTables(database);
        int runs = 0;
        try (Instance instance = new Instance(service, 4)) {
            for (int seed = 0; seed < seeds; seed++) {
                Model model = new Model(instance, "job-" + seed, seed % 3 != 0);
                SplittableRandom random = new SplittableRandom(seed);
                for (int step = 0; step < 25; step++) {
                    model.step(
                            Action.values()[random.nextInt(Action.values().length)],
                            Ending.values()[random.nextInt(Ending.values().length)]);
                }
                runs += model.runs;
            }
        }
        return runs;
    }

    private static final class Model {
        private final Instance instance;
        private final JobOperations jobs;
        private final NamedLeases leases;
        private final String name;
        private final boolean resumes;
        private final List<String> history = new ArrayList<>();
        private int runs;
        private long epoch;

        private boolean isPaused;
        private boolean isInInterval;
        private Optional<Instant> unfinished = Optional.empty();

        Model(Instance instance, String name, boolean resumes) {
            this.instance = instance;
            this.jobs = JobOperations.of(instance.keeper);
            this.leases = Internals.standingBy(instance.leases.withMinInterval(HOUR), resumes ? HOUR : Duration.ZERO);
            this.name = name;
            this.resumes = resumes;
        }

        void step(Action action, Ending ending) throws Exception {
            history.add(action == Action.FIRE || action == Action.RUN ? action + " " + ending : action.name());
            switch (action) {
                case FIRE, RUN -> call(action == Action.RUN, ending);
                case STOP -> done(jobs.stop(name));
                case PAUSE -> pause(false);
                case BRIEF_PAUSE -> pauseBriefly();
                case UNPAUSE -> {
                    done(jobs.endPause(name));
                    isPaused = false;
                }
                case PURGE -> purge();
                case RESET -> reset();
            }
            JobStatus status = jobs.status(List.of(name)).get(0);
            assertThat(status.state()).as("%s", history).isIn(expectedStates());
            assertThat(status.description().contains("wrong rates"))
                    .as("%s", history)
                    .isEqualTo(isPaused);
            assertThat(status.description().contains("interval ends"))
                    .as("%s", history)
                    .isEqualTo(isInInterval && !isPaused);
            if (isPaused) {
                assertThat(update(
                                "{epoch} = {epoch} + 1",
                                "({status} <> {pending} OR {run_at} <= {now} OR {worker} NOT LIKE '%(paused%')"))
                        .as("a pause that 0.5.0 ignores: %s", history)
                        .isZero();
            }
        }

        private List<State> expectedStates() {
            if (isPaused) {
                return List.of(State.PAUSED);
            }
            if (unfinished.isPresent()) {
                return List.of(State.UNFINISHED, State.STOPPED);
            }
            return runs == 0
                    ? List.of(State.NEVER_RUN, State.IDLE)
                    : List.of(isInInterval ? State.WAITING : State.SUCCEEDED);
        }

        private void call(boolean isByOperator, Ending ending) throws Exception {
            int expected = runs + (!isPaused && (isByOperator || !isInInterval) ? 1 : 0);
            NamedLeases.Task task = execution -> {
                runs++;
                assertThat(execution.token().epoch()).isGreaterThan(epoch);
                epoch = execution.token().epoch();
                boolean continues = isByOperator && resumes && unfinished.isPresent();
                assertThat(CurrentJob.attempt() > 1).as("%s", history).isEqualTo(continues);
                if (continues) {
                    assertThat(unfinished).as("%s", history).contains(CurrentJob.firstStart());
                }
                unfinished = Optional.of(CurrentJob.firstStart());
                end(execution, ending);
            };
            try {
                if (isByOperator
                        ? Internals.runNow(leases, name, "w", HOUR, task)
                        : leases.runIfFree(name, "w", HOUR, task)) {
                    assertThat(ending).isEqualTo(Ending.SUCCESS);
                    unfinished = Optional.empty();
                    isInInterval |= !isByOperator;
                }
            } catch (IOException | FencedOutException e) {
                assertThat(ending).as("%s", history).isNotEqualTo(Ending.SUCCESS);
            }
            assertThat(runs).as("%s", history).isEqualTo(expected);
        }

        private void end(Execution execution, Ending ending) throws Exception {
            switch (ending) {
                case SUCCESS -> {}
                case FAILURE -> throw new IOException("failed");
                case CRASH -> {
                    // This keeps the worker from writing the end of its run.
                    ClaimState.of(execution.token()).leftStraySession();
                    update("{lease} = {now}", "{status} = {claimed}");
                    throw new IOException("died");
                }
                case STOP -> done(jobs.stop(name));
                case PAUSE -> pause(true);
                case RESET -> reset();
            }
        }

        private void pause(boolean stops) throws SQLException {
            done(jobs.pause(name, "wrong rates", Optional.empty(), stops));
            isPaused = true;
        }

        /** Writes a pause whose time is already over, which the API would refuse. */
        private void pauseBriefly() throws SQLException {
            pause(false);
            NameClaimer names = instance.keeper.names();
            LeaseRow row = names.read(JobId.of(name));
            boolean isWritten = names.use(connection ->
                    names.operatorStatements().pause(connection, JobId.of(name), row, "wrong rates", Instant.now()));
            assertThat(isWritten).isTrue();
            isPaused = false;
        }

        private void purge() throws SQLException {
            leases.purge(HOUR);
            // After a takeover, the row may have no time of its last run. It is then purged if it holds none of the
            // facts.
            if (!isPaused
                    && !isInInterval
                    && (unfinished.isEmpty() || !resumes)
                    && jobs.status(List.of(name)).get(0).state() == State.NEVER_RUN) {
                runs = 0;
                unfinished = Optional.empty();
            }
        }

        private void reset() throws SQLException {
            assertThat(EpochReset.ofLeases(instance.arbiter).runAll()).isGreaterThan(epoch);
        }

        private long update(String assignment, String condition) throws SQLException {
            String sql = instance.arbiter
                    .schema()
                    .sql("UPDATE {jobs} SET " + assignment + " WHERE {id} = ? AND " + condition);
            return instance.keeper
                    .names()
                    .use(connection ->
                            Jdbc.update(connection, instance.arbiter.dialect().withClock(sql), name));
        }

        private void done(JobOperations.Result result) {
            assertThat(result.isDone()).as("%s after %s", result, history).isTrue();
        }
    }
}
