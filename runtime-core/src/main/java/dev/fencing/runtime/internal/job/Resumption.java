package dev.fencing.runtime.internal.job;

import dev.fencing.runtime.JobId;
import dev.fencing.runtime.internal.claim.NameClaimer;
import dev.fencing.runtime.internal.jdbc.Deadline;
import dev.fencing.runtime.internal.store.LeaseRow;
import dev.fencing.runtime.internal.store.OperatorStatements;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;

/**
 * One call of a job that Fencing makes, from the watch or the operator to the claim. The call may wait in a scheduler's
 * queue, and the job's aspects may make it several times or for other names, so each claim reads its row and decides
 * again. Thread-safe.
 */
public final class Resumption {

    private static final Logger LOGGER = System.getLogger("dev.fencing.runtime.NamedLeases");

    /** When the original call was made, by both clocks. */
    private record Start(Instant time, Deadline moment) {}

    private final JobId name;

    /** Empty if an operator has asked for the run. */
    private final Optional<Standby> standby;

    /** The name's epoch when an operator asked for the run. Any later claim makes that request obsolete. */
    private final OptionalLong requestedAt;

    private final Map<JobId, Run.Claimed> claims = new ConcurrentHashMap<>();
    private volatile boolean hasReachedName;
    private volatile boolean hasEnded;

    /** It is known once this call has claimed the name. */
    private volatile Optional<Start> start = Optional.empty();

    Resumption(JobId name, Standby standby) {
        this(name, Optional.of(standby), OptionalLong.empty());
    }

    private Resumption(JobId name, Optional<Standby> standby, OptionalLong requestedAt) {
        this.name = name;
        this.standby = standby;
        this.requestedAt = requestedAt;
    }

    /** Returns a call that may wait for a scheduler. */
    public static Resumption byOperator(JobId name, LeaseRow row) {
        return new Resumption(name, Optional.empty(), OptionalLong.of(row.epoch()));
    }

    public boolean hasClaimed() {
        return claims.containsKey(name);
    }

    /** Records that the call has returned or thrown. */
    public void end() {
        hasEnded = true;
    }

    /** Makes the call where the application has no scheduler for it. */
    public void runOnNewThread(Callable<?> call) {
        Runnable task = () -> {
            try {
                call.call();
            } catch (Exception e) {
                LOGGER.log(Level.ERROR, "The standby run of the job " + name.printable() + " failed.", e);
            } finally {
                end();
            }
        };
        Thread thread = new Thread(null, task, "fencing-standby", 0, false);
        thread.setDaemon(true);
        thread.start();
    }

    public boolean hasEnded() {
        return hasEnded;
    }

    /** False if an aspect has stopped the call, the call has got another name, or the database has failed. */
    public boolean hasReachedName() {
        return hasReachedName;
    }

    Optional<Run.Claimed> acquire(NameClaimer names, JobSpec job, JobId wanted) throws SQLException {
        LeaseRow row = names.read(wanted);
        Run.Claimed own = claims.get(wanted);
        Optional<Run.Claimed> claimed;
        if (own != null && own.claim().token().epoch() == row.epoch()) {
            // An aspect repeats the call, as @Retryable does. That belongs to the same attempt.
            claimed = row.isUnfinished()
                    ? own.run().resume(names, job, wanted, row)
                    : own.run().claimed(own.run().acquire(names, job, wanted));
        } else if (standby.isEmpty()) {
            claimed = own == null ? acquireForOperator(names, job, wanted, row) : Optional.empty();
        } else {
            claimed = wanted.equals(name)
                    ? acquireWatched(names, standby.get(), row)
                    : acquireOther(names, standby.get(), wanted, row);
        }
        claimed.ifPresent(made -> claims.put(wanted, made));
        hasReachedName |= wanted.equals(name);
        return claimed;
    }

    /** The run continues an unfinished one of the job, and leaves the end of a minimum interval where it was. */
    private Optional<Run.Claimed> acquireForOperator(NameClaimer names, JobSpec job, JobId wanted, LeaseRow row)
            throws SQLException {
        OperatorStatements statements = names.operatorStatements();
        boolean isWanted = row.epoch() == requestedAt.orElseThrow()
                && names.use(connection -> statements.takeRequest(connection, name));
        Run next = row.isUnfinished() && row.worker().isBegunBy(job.owner())
                ? Run.following(row, job, Instant.now())
                : new Run(Instant.now(), 1);
        Run run = new Run(next.firstStart(), next.attempt(), true);
        boolean mayRun = isWanted
                && !row.isPaused()
                && (row.pause().isEmpty() || names.use(connection -> statements.forgetPause(connection, wanted)));
        Optional<Run.Claimed> claimed = mayRun ? run.acquireNow(names, job, wanted, row) : Optional.empty();
        if (claimed.isEmpty()) {
            LOGGER.log(
                    Level.INFO,
                    "Not running the job " + wanted.printable()
                            + " now, because it has been paused, stopped or started since the request.");
        }
        return claimed;
    }

    private Optional<Run.Claimed> acquireWatched(NameClaimer names, Standby standby, LeaseRow row) throws SQLException {
        JobSpec job = standby.spec();
        if (!standby.isOwed(row)) {
            Optional<Run.Claimed> next = resume(names, standby, name, row);
            next.ifPresent(made -> start = Optional.of(
                    new Start(made.run().firstStart(), Deadline.after(row.age().negated()))));
            return next;
        }
        Start missed =
                standby.call().map(call -> new Start(call.time(), call.made())).orElseThrow();
        Optional<Run.Claimed> late = runLate(names, job, name, missed);
        late.ifPresent(made -> {
            start = Optional.of(missed);
            LOGGER.log(Level.INFO, "Running " + made.claim().token() + ", whose call could not reach the database.");
        });
        return late;
    }

    /** An aspect goes through its tenants. Those after the interrupted one have not been reached yet. */
    private Optional<Run.Claimed> acquireOther(NameClaimer names, Standby standby, JobId wanted, LeaseRow row)
            throws SQLException {
        JobSpec job = standby.spec();
        if (row.isUnfinished()
                && row.worker().isBegunBy(job.owner())
                && row.age().compareTo(job.ifHeld().limit()) <= 0) {
            return resume(names, standby, wanted, row);
        }
        return start.isPresent() ? runLate(names, job, wanted, start.get()) : Optional.empty();
    }

    /** Counts the minimum interval from the original call, so that a late run does not cancel the next one. */
    private static Optional<Run.Claimed> runLate(NameClaimer names, JobSpec job, JobId wanted, Start call)
            throws SQLException {
        Duration rest = job.minInterval().plus(call.moment().remaining());
        Run run = new Run(call.time(), 1);
        return run.claimed(run.acquire(names, job.withMinInterval(rest.isNegative() ? Duration.ZERO : rest), wanted));
    }

    private static Optional<Run.Claimed> resume(NameClaimer names, Standby standby, JobId wanted, LeaseRow row)
            throws SQLException {
        if (standby.decide(row, false) != Recovery.Decision.RESUME) {
            return Optional.empty();
        }
        JobSpec job = standby.spec();
        Run run = Run.following(row, job, standby.call().map(Standby.Call::time).orElseGet(Instant::now));
        Optional<Run.Claimed> claimed = run.resume(names, job, wanted, row);
        claimed.ifPresent(next -> LOGGER.log(
                Level.INFO,
                "Running " + next.claim().token() + " as attempt " + run.attempt() + " of "
                        + job.ifHeld().maxAttempts() + ", because "
                        + row.worker().printableName() + " did not finish it."));
        return claimed;
    }
}
