package dev.fencing.runtime.internal.operations;

import dev.fencing.runtime.JobId;
import dev.fencing.runtime.internal.claim.NameClaimer;
import dev.fencing.runtime.internal.jdbc.Deadline;
import dev.fencing.runtime.internal.job.DeclaredJobs;
import dev.fencing.runtime.internal.job.JobRunner;
import dev.fencing.runtime.internal.job.Resumption;
import dev.fencing.runtime.internal.job.Timer;
import dev.fencing.runtime.internal.operations.Operator.Answer;
import dev.fencing.runtime.internal.store.LeaseRow;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;

/** Has a job that this instance declares called for an operator, and waits a moment for its claim. */
final class RunCommand {

    private static final Duration START_WAIT = Duration.ofSeconds(5);

    private final NameClaimer names;
    private final JobRunner<?> runner;

    RunCommand(NameClaimer names, JobRunner<?> runner) {
        this.names = names;
        this.runner = runner;
    }

    Answer run(JobId name) throws SQLException {
        String job = "The job " + name.printable();
        LeaseRow row = names.read(name);
        List<DeclaredJobs.Job> candidates = candidates(name, row);
        if (candidates.size() != 1) {
            return new Answer(
                    false,
                    job + " cannot be run from here. It needs a constant name, and exactly one scheduled method.");
        }
        DeclaredJobs.Job chosen = candidates.getFirst();
        if (chosen.timer().state() == Timer.State.STARTING) {
            return new Answer(false, job + " cannot run before the application is ready.");
        }
        if (row.isPaused() || row.state() == LeaseRow.State.HELD) {
            return new Answer(false, job + (row.isPaused() ? " is paused." : " is already running."));
        }
        Resumption call = Resumption.byOperator(name, row);
        String continues = row.worker()
                .run()
                .filter(any -> isLeftUnfinishedBy(chosen, row))
                .map(run -> " It continues the unfinished run of " + run.firstStart()
                        + ". A firing during that run is lost, so send run again if one falls due.")
                .orElse("");
        names.use(connection -> names.operatorStatements().request(connection, name));
        chosen.timer().callAgain(call);
        awaitClaim(call);
        return answer(job, call, continues);
    }

    /** Of several methods with one name, the row may show which one has not finished. */
    private List<DeclaredJobs.Job> candidates(JobId name, LeaseRow row) {
        List<DeclaredJobs.Job> runnable = runner.declared().named(name).stream()
                .filter(DeclaredJobs.Job::isRunnable)
                .toList();
        return runnable.stream()
                .filter(each -> runnable.size() == 1 || isLeftUnfinishedBy(each, row))
                .toList();
    }

    private static boolean isLeftUnfinishedBy(DeclaredJobs.Job job, LeaseRow row) {
        return row.isUnfinished() && row.worker().isBegunBy(job.spec().owner());
    }

    private void awaitClaim(Resumption call) {
        Deadline end = Deadline.after(START_WAIT);
        int round = 0;
        while (!call.hasReachedName() && !end.hasPassed() && runner.waits().pause(round)) {
            round++;
        }
    }

    private static Answer answer(String job, Resumption call, String continues) {
        if (call.hasReachedName()) {
            return new Answer(
                    call.hasClaimed(),
                    job
                            + (call.hasClaimed()
                                    ? " has started." + continues
                                    : " has been started, stopped or paused by someone else."));
        }
        return new Answer(
                !call.hasEnded(),
                job
                        + (call.hasEnded()
                                ? " has been called, but has not reached its lease so far. An aspect may have stopped or queued the call."
                                : " has been handed to the scheduler, which is busy. It runs once when the scheduler is free, unless it has run by then, or is stopped or paused."
                                        + continues));
    }
}
