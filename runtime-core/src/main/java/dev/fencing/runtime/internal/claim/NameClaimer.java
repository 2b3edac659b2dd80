package dev.fencing.runtime.internal.claim;

import dev.fencing.runtime.JobId;
import dev.fencing.runtime.internal.jdbc.Failures;
import dev.fencing.runtime.internal.jdbc.JobSchema;
import dev.fencing.runtime.internal.jdbc.OwnWork;
import dev.fencing.runtime.internal.jdbc.Route;
import dev.fencing.runtime.internal.store.ClaimRequest;
import dev.fencing.runtime.internal.store.LastRun;
import dev.fencing.runtime.internal.store.NameRows;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.sql.SQLDataException;
import java.sql.SQLException;
import java.sql.SQLTransactionRollbackException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Acquires the names of one lease table. A free name takes one write, also on first use. Thread-safe. */
public final class NameClaimer {

    /** A claim, or the reason why there is none. */
    public record Attempt(Optional<Lease> claim, NameRows.State state) {}

    private static final Logger LOGGER = System.getLogger("dev.fencing.runtime.NamedLeases");
    private static final String VALUE_TOO_LONG = "22001";
    private static final int MAX_KNOWN = 4096;

    /**
     * Workers that ask for a name together can deadlock on MySQL, and conflict on a cluster or above READ COMMITTED.
     */
    private static final int ATTEMPTS = 8;

    private final Claimer claimer;
    private final JobSchema jobs;
    private final NameRows rows;

    /** Names that had a row when they were last used. This only decides which statement is tried first. */
    private final Set<JobId> known = ConcurrentHashMap.newKeySet();

    private volatile int maxLength;

    public NameClaimer(Claimer claimer) {
        this.claimer = claimer;
        this.jobs = claimer.epochs().jobs();
        this.rows = new NameRows(claimer.dialect(), jobs);
    }

    /** Claims the name if it is free or its lease has expired, without waiting for a holder whose lease is valid. */
    public Attempt acquire(ClaimRequest request, Duration lease) throws SQLException {
        JobId name = request.job().orElseThrow();
        requireValid(name);
        if (known.size() >= MAX_KNOWN) {
            known.clear();
        }
        Optional<Lease> claim;
        try {
            claim = known.add(name) ? create(request, lease) : claimer.claimAtOnce(request, lease);
        } catch (SQLTransactionRollbackException conflict) {
            claim = Optional.empty();
        }
        return claim.isPresent() ? new Attempt(claim, NameRows.State.HELD) : acquireAgain(request, lease);
    }

    /** As {@link #acquire}, for a name that is probably still taken. It then needs only one read. */
    public Attempt acquireAgain(ClaimRequest request, Duration lease) throws SQLException {
        for (int attempt = 1; ; attempt++) {
            try {
                return readThenClaim(request, lease);
            } catch (SQLTransactionRollbackException conflict) {
                if (attempt == ATTEMPTS || Failures.isLockTimeout(conflict)) {
                    throw conflict;
                }
            }
        }
    }

    public LastRun lastRun(JobId name) throws SQLException {
        return Objects.requireNonNull(
                OwnWork.inOwnStatement(claimer.dataSource(), connection -> rows.lastRuns(connection, List.of(name)))
                        .get(name));
    }

    public NameRows rows() {
        return rows;
    }

    /** Returns the database that this thread reaches. */
    public Route route() throws SQLException {
        return Route.of(claimer.dataSource());
    }

    private Attempt readThenClaim(ClaimRequest request, Duration lease) throws SQLException {
        JobId name = request.job().orElseThrow();
        NameRows.State state = OwnWork.inOwnStatement(claimer.dataSource(), connection -> rows.state(connection, name));
        if (request.isResuming() && (state == NameRows.State.SUCCEEDED || state == NameRows.State.ABSENT)) {
            return new Attempt(Optional.empty(), state);
        }
        return switch (state) {
            case HELD, IN_INTERVAL, POSTPONED -> new Attempt(Optional.empty(), state);
            case ABSENT -> new Attempt(create(request, lease), NameRows.State.HELD);
            case UNFINISHED, SUCCEEDED -> new Attempt(claimFree(request, lease), NameRows.State.HELD);
            case EXPIRED -> new Attempt(takeOver(request, lease), NameRows.State.HELD);
        };
    }

    /** The row of a free name can still be locked, by a purge or by a late write of its last run. */
    private Optional<Lease> claimFree(ClaimRequest request, Duration lease) throws SQLException {
        Optional<Lease> claim = claimer.claimOne(request, lease);
        return claim.isEmpty() && !request.isResuming() ? create(request, lease) : claim;
    }

    private Optional<Lease> takeOver(ClaimRequest request, Duration lease) throws SQLException {
        Optional<Lease> claim = claimer.takeover().makeClaimable(request.job().orElseThrow())
                ? claimer.claimAtOnce(request.takingOver(), lease)
                : Optional.empty();
        if (claim.isPresent() && !request.isResuming()) {
            LOGGER.log(
                    Level.INFO,
                    "Running " + claim.get().token() + ". The run before it did not end, and its lease has expired.");
        }
        return claim;
    }

    private Optional<Lease> create(ClaimRequest request, Duration lease) throws SQLException {
        if (jobs.sharedCounter().isEmpty()) {
            return claimer.create(request, lease);
        }
        JobId name = request.job().orElseThrow();
        OwnWork.inOwnStatement(claimer.dataSource(), connection -> {
            if (!rows.exists(connection, name)) {
                claimer.acknowledger().statements().enqueueIfAbsent(connection, name);
            }
            return name;
        });
        return claimer.claimAtOnce(request, lease);
    }

    /** Checks the length here, because a database may cut a name instead of refusing it. */
    private void requireValid(JobId id) throws SQLException {
        String name = id.toString();
        if (name.startsWith(NameRows.RESERVED)) {
            throw new IllegalArgumentException("The name " + id.printable()
                    + " is reserved. Choose one that does not begin with " + NameRows.RESERVED);
        }
        int length = name.codePointCount(0, name.length());
        if (length > maxLength) {
            maxLength = OwnWork.inOwnStatement(claimer.dataSource(), rows::maxLength);
        }
        if (length > maxLength) {
            throw new SQLDataException(
                    "The name " + id.printable() + " has " + length + " characters and does not fit into " + jobs + "."
                            + jobs.idColumn() + ". Shorten the name, or widen the column.",
                    VALUE_TOO_LONG);
        }
    }
}
