package dev.fencing.runtime.internal.standby;

import dev.fencing.runtime.FencingToken;
import dev.fencing.runtime.JobId;
import dev.fencing.runtime.internal.claim.Lease;
import dev.fencing.runtime.internal.claim.NameClaimer;
import dev.fencing.runtime.internal.claim.Waits;
import dev.fencing.runtime.internal.jdbc.Deadline;
import dev.fencing.runtime.internal.jdbc.Route;
import dev.fencing.runtime.internal.renewal.Renewals;
import dev.fencing.runtime.internal.store.ClaimRequest;
import dev.fencing.runtime.internal.store.ExpiredClaims;
import dev.fencing.runtime.internal.store.LastRun;
import dev.fencing.runtime.internal.store.NameRows;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.sql.SQLDataException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;

/**
 * Sees to it that a run which has begun is finished, or that somebody is told. One query reads the rows of all names
 * that this instance stands by for. If a run has failed or its lease has expired, the job is called again from the
 * outside, and that call takes the lease. Thread-safe.
 */
public final class Standbys {

    private static final Logger LOGGER = System.getLogger("dev.fencing.runtime.NamedLeases");

    /** Standing by is meant for scheduled jobs, of which an application has few. Each call keeps its arguments. */
    private static final int MAX_NAMES = 1000;

    /** How many expired names of one job a search takes. The latest come first. */
    private static final int MAX_FOUND = 100;

    /** The time between two looks while every job's last run has succeeded. */
    private static final Duration IDLE_INTERVAL = Duration.ofSeconds(2);

    private static final Duration TIMEOUT = Duration.ofSeconds(2);
    private static final int QUERY_SECONDS = 30;

    private final NameClaimer names;
    private final Waits waits;
    private final Renewals renewals;
    private final AtomicBoolean isLooking = new AtomicBoolean();
    private volatile Deadline nextLook = Deadline.after(Duration.ZERO);
    private volatile boolean isStopped;

    /** Guarded by this object's monitor. */
    private final Map<JobId, WatchedName> watched = new HashMap<>();

    private final Map<Predicate<String>, WatchedName.Job> families = new ConcurrentHashMap<>();

    /** Belongs to the thread that looks. */
    private Deadline nextSearch = Deadline.after(Duration.ZERO);

    public Standbys(NameClaimer names, Waits waits, Renewals renewals) {
        this.names = names;
        this.waits = waits;
        this.renewals = renewals;
        renewals.withEachLook(this::look);
    }

    /** Watches a name from now on, whoever begins its runs. */
    public synchronized void watch(JobId name, Origin.Schedule schedule, Duration lease, Duration maxAge) {
        watched.computeIfAbsent(name, WatchedName::new).declare(new WatchedName.Job(schedule, lease, maxAge));
        nextLook = Deadline.after(Duration.ZERO);
    }

    /** Watches the names of a job that has many. It finds them when their leases have expired. */
    public void watch(Predicate<String> family, Origin.Schedule schedule, Duration lease, Duration maxAge) {
        families.put(family, new WatchedName.Job(schedule, lease, maxAge));
    }

    /** Acquires a name for a call that stands by, for at most this time, if it cannot run now. */
    public Optional<Lease> acquire(ClaimRequest request, Duration lease, Duration limit, Origin origin)
            throws SQLException {
        Optional<Lease> claim = claim(request, lease, limit, origin);
        claim.filter(made -> renewals.routes().of(made).equals(renewals.defaultConnections()))
                .ifPresent(made -> claimedHere(made.token(), lease, limit, origin));
        return claim;
    }

    /** Starts no further run. */
    public synchronized void stop() {
        isStopped = true;
        watched.values().forEach(WatchedName::stop);
        watched.clear();
    }

    private Optional<Lease> claim(ClaimRequest request, Duration lease, Duration limit, Origin origin)
            throws SQLException {
        if (origin instanceof Origin.Resumed resumed) {
            return isStopped ? Optional.empty() : resumed.resumption().acquire(names, request, lease, limit);
        }
        if (origin instanceof Origin.Repeatable repeatable) {
            return acquireOrRemember(request, lease, limit, repeatable.caller());
        }
        NameClaimer.Attempt attempt = names.acquire(request, lease);
        return isHeld(attempt) ? waits.awaitOutcome(request, lease, limit) : attempt.claim();
    }

    private Optional<Lease> acquireOrRemember(
            ClaimRequest request, Duration lease, Duration limit, Origin.Caller caller) throws SQLException {
        JobId name = request.job().orElseThrow();
        MissedCall ifMissed = new MissedCall(Deadline.after(Duration.ZERO), OptionalLong.empty());
        WatchedName.Call call = new WatchedName.Call(caller, lease, Deadline.after(limit), Optional.empty());
        try {
            NameClaimer.Attempt attempt = names.acquire(request, lease);
            if (isHeld(attempt)) {
                Route route = names.route();
                if (renewals.routes().isDefaultRoute(route)) {
                    remember(name, call);
                } else {
                    refuse(name, "other threads do not reach the caller's database, " + route);
                }
            }
            return attempt.claim();
        } catch (SQLDataException invalidName) {
            throw invalidName;
        } catch (SQLException e) {
            if (renewals.routes().hasTenants()) {
                refuse(name, "the call has failed, and may belong to a tenant that other threads do not reach");
            } else if (remember(name, call.with(Optional.of(ifMissed)))) {
                LOGGER.log(
                        Level.WARNING,
                        "The job " + name.printable() + " could not take its lease. It is called again when the"
                                + " database answers, unless another instance has run it by then.");
            }
            throw e;
        }
    }

    private static boolean isHeld(NameClaimer.Attempt attempt) {
        return attempt.claim().isEmpty() && attempt.state() == NameRows.State.HELD;
    }

    private synchronized boolean remember(JobId name, WatchedName.Call call) {
        if (isStopped || (watched.size() >= MAX_NAMES && !watched.containsKey(name))) {
            refuse(
                    name,
                    isStopped
                            ? "this instance is shutting down"
                            : "this instance already stands by for " + MAX_NAMES + " names");
            return false;
        }
        watched.computeIfAbsent(name, WatchedName::new).remember(call);
        nextLook = Deadline.after(Duration.ZERO);
        return true;
    }

    private synchronized void claimedHere(FencingToken token, Duration lease, Duration limit, Origin origin) {
        WatchedName name = watched.get(token.jobId());
        if (name == null) {
            return;
        }
        name.claimedHere(token.epoch());
        // If this run fails too, the call to repeat is this one, and not an earlier one with older arguments.
        if (origin instanceof Origin.Repeatable latest && name.call().isPresent()) {
            name.remember(new WatchedName.Call(latest.caller(), lease, Deadline.after(limit), Optional.empty()));
        }
    }

    private synchronized Map<JobId, WatchedName> needed() {
        watched.values().removeIf(name -> !name.isNeeded());
        return Map.copyOf(watched);
    }

    private void look() {
        if (!nextLook.hasPassed() || !isLooking.compareAndSet(false, true)) {
            return;
        }
        try {
            nextLook = Deadline.after(IDLE_INTERVAL);
            if (!families.isEmpty() && !isStopped && nextSearch.hasPassed()) {
                nextSearch = nextLook;
                search();
            }
            Map<JobId, WatchedName> all = needed();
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

    private void search() throws SQLException {
        ExpiredClaims claims =
                new ExpiredClaims(names.rows().dialect(), names.rows().jobs());
        List<ExpiredClaims.Held> expired =
                renewals.defaultConnections().use(TIMEOUT, QUERY_SECONDS, connection -> claims.held(connection, true));
        families.forEach((family, job) -> expired.stream()
                .map(row -> row.claim().job())
                .filter(name -> family.test(name.toString()))
                .limit(MAX_FOUND)
                .forEach(name -> found(name, job)));
    }

    private synchronized void found(JobId name, WatchedName.Job job) {
        if (watched.size() < MAX_NAMES) {
            watched.computeIfAbsent(name, WatchedName::new).found(job);
        }
    }

    private void examine(Map<JobId, WatchedName> all) throws SQLException {
        Map<JobId, Optional<WatchedName.Call>> calls = new HashMap<>();
        all.forEach((name, watch) -> calls.put(name, watch.call()));
        Map<JobId, LastRun> runs = renewals.defaultConnections()
                .use(TIMEOUT, QUERY_SECONDS, connection -> names.rows().lastRuns(connection, all.keySet()));
        all.forEach((name, watch) -> {
            LastRun run = Objects.requireNonNull(runs.get(name));
            // A run of this instance is not paused, even if this whole process has just been.
            if (!isStopped && !(run.state() == NameRows.State.EXPIRED && renewals.isRunning(name))) {
                watch.examine(run, Objects.requireNonNull(calls.get(name)));
            }
            if (run.isUnfinished() || run.state() == NameRows.State.HELD) {
                nextLook = Deadline.after(Duration.ZERO);
            }
        });
    }

    private static void refuse(JobId name, String reason) {
        LOGGER.log(Level.WARNING, "Not standing by for the job " + name.printable() + ", because " + reason + ".");
    }
}
