package dev.fencing.runtime.internal.job;

import dev.fencing.runtime.JobId;
import dev.fencing.runtime.internal.claim.NameClaimer;
import dev.fencing.runtime.internal.claim.Waits;
import dev.fencing.runtime.internal.events.LogLimit;
import dev.fencing.runtime.internal.jdbc.Deadline;
import dev.fencing.runtime.internal.jdbc.Route;
import dev.fencing.runtime.internal.renewal.Renewals;
import dev.fencing.runtime.internal.store.LeaseRow;
import dev.fencing.runtime.internal.store.WorkerColumn;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.sql.SQLDataException;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Sees to it that a run which has begun is finished, or that somebody is told. One query reads the rows of all names
 * that this instance stands by for. To resume a run, the job is called again from the outside, and that call takes the
 * lease. Thread-safe.
 */
public final class Standbys {

    private static final Logger LOGGER = System.getLogger("dev.fencing.runtime.NamedLeases");

    /** Standing by is meant for scheduled jobs, of which an application has few. Each call keeps its arguments. */
    private static final int MAX_NAMES = 1000;

    /** How many expired names a search takes. The latest come first. */
    private static final int MAX_FOUND = 100;

    /** The time between two looks while no run is open. */
    private static final Duration IDLE_INTERVAL = Duration.ofSeconds(2);

    /** The time between two searches that can find nothing to resume, but only runs of jobs that have been removed. */
    private static final Duration REPORT_INTERVAL = Duration.ofSeconds(10);

    private static final Duration TIMEOUT = Duration.ofSeconds(2);
    private static final int QUERY_SECONDS = 30;

    private final NameClaimer names;
    private final Waits waits;
    private final Renewals renewals;
    private final LogLimit lostFirings = new LogLimit();
    private final AtomicBoolean isLooking = new AtomicBoolean();
    private volatile DeclaredJobs declared = DeclaredJobs.NONE;
    private volatile Deadline nextLook = Deadline.after(Duration.ZERO);
    private volatile boolean isStopped;

    /** Guarded by this object's monitor. */
    private final Map<JobId, WatchedName> watched = new HashMap<>();

    // The following fields belong to the thread that looks.
    private Deadline nextSearch = Deadline.after(Duration.ZERO);
    private final Set<JobId> found = new HashSet<>();

    Standbys(NameClaimer names, Waits waits, Renewals renewals) {
        this.names = names;
        this.waits = waits;
        this.renewals = renewals;
        renewals.withEachLook(this::look);
    }

    /** Watches the names of these jobs too. A keeper may serve several application contexts. */
    synchronized void declare(List<DeclaredJobs.Job> jobs) {
        declared = declared.and(jobs);
        jobs.forEach(job -> job.name().ifPresent(this::watch));
    }

    /** Waits until no call stands by for the name any longer, which the job's maximum wait bounds. */
    public void awaitCall(JobId name) {
        if (hasCall(name)) {
            logWaiting(name);
        }
        int round = 0;
        while (hasCall(name) && waits.pause(round)) {
            round++;
        }
    }

    /** Starts no further run. */
    public void stop() {
        isStopped = true;
        all().values().forEach(WatchedName::stop);
    }

    boolean isStopped() {
        return isStopped;
    }

    /** Acquires a name for a call that stands by if it cannot run now. */
    Optional<Run.Claimed> acquire(JobSpec job, JobId name, Origin origin) throws SQLException {
        Optional<Run.Claimed> claimed;
        if (origin instanceof Origin.Resumed resumed) {
            claimed = isStopped ? Optional.empty() : resumed.resumption().acquire(names, job, name);
        } else if (origin instanceof Origin.Ordinary call) {
            claimed = acquireOrRemember(job, name, call);
        } else {
            claimed = acquireOrWait(job, name, origin.time());
        }
        claimed.map(Run.Claimed::claim)
                .filter(made -> renewals.routes().of(made).equals(renewals.defaultConnections()))
                .ifPresent(made -> claimedHere(job, name, made.token().epoch(), origin));
        return claimed;
    }

    /** Waits for the run that holds the name, and continues it unless it succeeds or may not be repeated. */
    private Optional<Run.Claimed> acquireOrWait(JobSpec job, JobId name, Instant time) throws SQLException {
        Run first = new Run(time, 1);
        NameClaimer.Attempt attempt = first.acquire(names, job, name);
        if (!attempt.isRefusedAs(LeaseRow.State.HELD)) {
            return first.claimed(attempt);
        }
        logWaiting(name);
        Deadline end = Deadline.after(job.ifHeld().limit());
        Optional<Run.Claimed> next = Optional.empty();
        for (int round = 0; next.isEmpty() && !end.hasPassed() && waits.pause(round); round++) {
            LeaseRow row = names.read(name);
            if (row.isUnfinished() && !row.isLeftToOperator() && Recovery.mayRepeat(row, job)) {
                next = Run.following(row, job, time).resume(names, job, name, row);
            } else if (row.state() != LeaseRow.State.HELD) {
                break;
            }
        }
        return next;
    }

    private Optional<Run.Claimed> acquireOrRemember(JobSpec job, JobId name, Origin.Ordinary call) throws SQLException {
        Deadline made = Deadline.after(Duration.ZERO);
        Run first = new Run(call.time(), 1);
        try {
            NameClaimer.Attempt attempt = first.acquire(names, job, name);
            if (attempt.isRefusedAs(LeaseRow.State.HELD)) {
                attempt.row().ifPresent(row -> warnIfBehindOlderRun(job, name, row, call.time()));
                Route route = names.route();
                if (renewals.routes().isDefaultRoute(route)) {
                    remember(name, standby(job, call, made, attempt.row().map(LeaseRow::worker), false));
                } else {
                    refuse(name, "other threads do not reach the caller's database, " + route);
                }
            }
            return first.claimed(attempt);
        } catch (SQLDataException invalidName) {
            throw invalidName;
        } catch (SQLException e) {
            if (renewals.routes().hasTenants()) {
                refuse(name, "the call has failed, and may belong to a tenant that other threads do not reach");
            } else if (remember(name, standby(job, call, made, Optional.empty(), true))) {
                LOGGER.log(
                        Level.WARNING,
                        "The job " + name.printable() + " could not take its lease. It is called again when the"
                                + " database answers, unless another instance has run it by then.");
            }
            throw e;
        }
    }

    /** A call within a lease of the run's first start is probably the same firing on another instance. */
    private void warnIfBehindOlderRun(JobSpec job, JobId name, LeaseRow row, Instant call) {
        Run held = Run.following(row, job, call);
        if (row.worker().attempt() > 1 && held.firstStart().plus(job.lease()).isBefore(call)) {
            lostFirings
                    .admit(name.toString())
                    .ifPresent(others -> LOGGER.log(
                            Level.WARNING,
                            "The firing of the job " + name.printable() + " at " + call
                                    + " is lost, because its unfinished run of " + held.firstStart()
                                    + " is being continued. If each firing has its own work, run the job again when that run has ended."
                                    + others));
        }
    }

    private static Standby standby(
            JobSpec job, Origin.Ordinary call, Deadline made, Optional<WorkerColumn> holder, boolean isMissed) {
        return new Standby(
                job,
                call.timer(),
                Optional.of(new Standby.Call(call.time(), made, holder, isMissed, OptionalLong.empty())));
    }

    private synchronized boolean remember(JobId name, Standby call) {
        if (isStopped || (watched.size() >= MAX_NAMES && !watched.containsKey(name))) {
            refuse(
                    name,
                    isStopped
                            ? "this instance is shutting down"
                            : "this instance already stands by for " + MAX_NAMES + " names");
            return false;
        }
        watch(name).remember(call);
        return true;
    }

    private synchronized WatchedName watch(JobId name) {
        nextLook = Deadline.after(Duration.ZERO);
        return watched.computeIfAbsent(name, unused -> new WatchedName(name, names));
    }

    private void claimedHere(JobSpec job, JobId name, long epoch, Origin origin) {
        watched(name).ifPresent(watch -> {
            watch.claimedHere(epoch);
            // If this run fails too, the call to repeat is this one, and not an earlier one with older arguments.
            if (origin instanceof Origin.Ordinary latest && watch.call().isPresent()) {
                watch.remember(standby(job, latest, Deadline.after(Duration.ZERO), Optional.empty(), false));
            }
        });
    }

    private boolean hasCall(JobId name) {
        return watched(name).flatMap(WatchedName::call).isPresent();
    }

    private synchronized Optional<WatchedName> watched(JobId name) {
        return Optional.ofNullable(watched.get(name));
    }

    private synchronized Map<JobId, WatchedName> all() {
        return Map.copyOf(watched);
    }

    private synchronized void forget(JobId name) {
        if (!declared.isConstant(name) && !hasCall(name)) {
            watched.remove(name);
        }
    }

    private void look() {
        if (isStopped || !nextLook.hasPassed() || !isLooking.compareAndSet(false, true)) {
            return;
        }
        try {
            nextLook = Deadline.after(IDLE_INTERVAL);
            if (!declared.jobs().isEmpty() && nextSearch.hasPassed()) {
                nextSearch = !declared.families().isEmpty() ? nextLook : Deadline.after(REPORT_INTERVAL);
                found(renewals.defaultConnections()
                        .use(TIMEOUT, QUERY_SECONDS, connection -> names.rows().expired(connection, MAX_FOUND)));
            }
            Map<JobId, WatchedName> all = all();
            if (!all.isEmpty()) {
                examine(all);
            }
        } catch (SQLException | RuntimeException e) {
            // The holder may have been hit by the same outage, and then needs a successor.
            LOGGER.log(Level.DEBUG, "Reading the leases of jobs failed. Still standing by.", e);
        } finally {
            isLooking.set(false);
        }
    }

    private synchronized void found(Map<JobId, WorkerColumn> expired) {
        found.clear();
        expired.forEach((name, worker) -> {
            if (watched.size() < MAX_NAMES && declared.isConcernedWith(name, worker)) {
                found.add(name);
                watched.computeIfAbsent(name, unused -> new WatchedName(name, names));
            }
        });
    }

    private void examine(Map<JobId, WatchedName> all) throws SQLException {
        Map<JobId, Optional<Standby>> calls = new HashMap<>();
        all.forEach((name, watch) -> calls.put(name, watch.call()));
        Map<JobId, LeaseRow> rows = renewals.defaultConnections()
                .use(TIMEOUT, QUERY_SECONDS, connection -> names.rows().read(connection, all.keySet()));
        all.forEach((name, watch) -> {
            LeaseRow row = Objects.requireNonNull(rows.get(name));
            // A run of this instance is not paused, even if this whole process has just been.
            if (isStopped
                    || (row.state() == LeaseRow.State.EXPIRED && renewals.isRunning(name))
                    || watch.examine(row, Objects.requireNonNull(calls.get(name)), declared.of(name, row))) {
                nextLook = Deadline.after(Duration.ZERO);
            } else if (!found.contains(name)) {
                forget(name);
            }
        });
    }

    private static void logWaiting(JobId name) {
        LOGGER.log(
                Level.INFO,
                "Waiting for the run of the job " + name.printable() + " on another instance. This process is about to"
                        + " exit, and must first take over if that run is lost.");
    }

    private static void refuse(JobId name, String reason) {
        LOGGER.log(Level.WARNING, "Not standing by for the job " + name.printable() + ", because " + reason + ".");
    }
}
