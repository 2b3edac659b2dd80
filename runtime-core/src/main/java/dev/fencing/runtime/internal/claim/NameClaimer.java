package dev.fencing.runtime.internal.claim;

import dev.fencing.runtime.Acknowledgement;
import dev.fencing.runtime.FencingListener;
import dev.fencing.runtime.FencingToken;
import dev.fencing.runtime.JobId;
import dev.fencing.runtime.internal.jdbc.Failures;
import dev.fencing.runtime.internal.jdbc.Jdbc;
import dev.fencing.runtime.internal.jdbc.JobSchema;
import dev.fencing.runtime.internal.jdbc.NetworkTimeout;
import dev.fencing.runtime.internal.jdbc.OwnWork;
import dev.fencing.runtime.internal.jdbc.Route;
import dev.fencing.runtime.internal.store.ClaimMark;
import dev.fencing.runtime.internal.store.ClaimRequest;
import dev.fencing.runtime.internal.store.JobStatements;
import dev.fencing.runtime.internal.store.LeaseRow;
import dev.fencing.runtime.internal.store.NameRows;
import dev.fencing.runtime.internal.store.OperatorStatements;
import dev.fencing.runtime.internal.store.Tick;
import dev.fencing.runtime.internal.store.Ticket;
import dev.fencing.runtime.internal.store.WorkerColumn;
import dev.fencing.runtime.internal.takeover.Sessions;
import dev.fencing.runtime.internal.takeover.Takeover;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.sql.Connection;
import java.sql.SQLDataException;
import java.sql.SQLException;
import java.sql.SQLTransactionRollbackException;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Acquires the names of one lease table. A free name takes one write. Thread-safe. */
public final class NameClaimer {

    /** A claim, or the reason why there is none. The row is empty if another worker was quicker after it was read. */
    public record Attempt(Optional<Lease> claim, Optional<LeaseRow> row) {

        public boolean isRefusedAs(LeaseRow.State state) {
            return claim.isEmpty() && row.map(LeaseRow::state).orElse(LeaseRow.State.HELD) == state;
        }
    }

    private static final Logger LOGGER = System.getLogger("dev.fencing.runtime.NamedLeases");
    private static final String VALUE_TOO_LONG = "22001";
    private static final int MAX_KNOWN = 4096;
    private static final NameRows.Widths UNMEASURED = new NameRows.Widths(0, 0);

    /**
     * Workers that ask for a name together can deadlock on MySQL, and conflict on a cluster or above READ COMMITTED.
     */
    private static final int ATTEMPTS = 8;

    private final JobStore store;
    private final Claimer claimer;
    private final Takeover takeover;
    private final Tickets tickets;
    private final JobSchema jobs;
    private final NameRows rows;

    /** Names that had a row when they were last used. This only decides which statement is tried first. */
    private final Set<JobId> known = ConcurrentHashMap.newKeySet();

    private volatile NameRows.Widths widths = UNMEASURED;

    public NameClaimer(JobStore store, Claimer claimer, Takeover takeover, Tickets tickets) {
        this.store = store;
        this.takeover = takeover;
        this.claimer = claimer;
        this.tickets = tickets;
        this.jobs = store.jobs();
        this.rows = new NameRows(store.dialect(), jobs);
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
            ClaimRequest first = withNewTicket(request);
            // A constant name is created only once a read has shown that it is new.
            boolean isLikelyNew = !request.hasConstantName() && known.add(name);
            claim = isLikelyNew ? create(first, lease) : claimer.claimAtOnce(first, lease);
        } catch (SQLTransactionRollbackException conflict) {
            claim = Optional.empty();
        }
        return claim.isPresent() ? new Attempt(claim, Optional.empty()) : acquireAgain(request, lease);
    }

    /** As {@link #acquire}, for a name that is probably still taken. It then needs only one read. */
    public Attempt acquireAgain(ClaimRequest request, Duration lease) throws SQLException {
        for (int attempt = 1; ; attempt++) {
            try {
                return readThenClaim(withNewTicket(request), lease);
            } catch (SQLTransactionRollbackException conflict) {
                if (attempt == ATTEMPTS || Failures.isLockTimeout(conflict)) {
                    throw conflict;
                }
            }
        }
    }

    public LeaseRow read(JobId name) throws SQLException {
        return use(connection -> rows.read(connection, name));
    }

    /** Returns the text that a claim stores in the worker column. */
    public String fit(WorkerColumn worker) throws SQLException {
        if (widths.equals(UNMEASURED)) {
            widths = use(rows::widths);
        }
        return worker.text(widths.worker());
    }

    /** Whether the row shows that another instance has succeeded at this tick. */
    public boolean isDone(Optional<Tick> tick, LeaseRow row) {
        return tick.filter(wanted -> wanted.isDoneIn(row, tickets.instance())).isPresent();
    }

    /**
     * Records that an unfinished run is being reported. Returns false if another instance has been quicker, or the row
     * has changed. If the row cannot be written, every instance reports the run.
     */
    public boolean markReported(JobId name, LeaseRow row) {
        try {
            String text = fit(row.worker().marked(WorkerColumn.Mark.REPORTED));
            return use(connection -> rows.setWorker(connection, name, row.epoch(), text, 1));
        } catch (SQLException e) {
            LOGGER.log(Level.DEBUG, "Marking an unfinished run as reported failed.", e);
            return true;
        }
    }

    /** Runs work on a connection of the pool, in auto-commit mode. */
    public <T> T use(Jdbc.Work<T> work) throws SQLException {
        return OwnWork.inOwnStatement(store.dataSource(), work);
    }

    /** Reads the widths of the columns, so that {@link #fit} and {@link #requireValid} need not wait for the pool. */
    public void measure(Connection connection) throws SQLException {
        widths = rows.widths(connection);
    }

    /** Takes a name over for an operator, on a connection that the caller holds. */
    public Optional<FencingToken> takeOverOn(Connection held, ClaimRequest request, Duration lease)
            throws SQLException {
        return claimer.takeOverOn(held, request, lease);
    }

    /** Fails an operator's claim, under which nothing has run. */
    public Acknowledgement failOn(Connection held, FencingToken claim) throws SQLException {
        return store.statements().acknowledge(held, JobStatements.FAIL_NOW, claim);
    }

    /** Ends the database sessions of a run, although its lease has not expired. */
    public void endSessions(Connection held, ClaimMark run) throws SQLException {
        takeover.sessions().endWhileLeased(held, run);
    }

    public FencingListener listener() {
        return store.listener();
    }

    public NameRows rows() {
        return rows;
    }

    public OperatorStatements operatorStatements() {
        return new OperatorStatements(store.dialect(), jobs);
    }

    public Sessions sessions() {
        return Sessions.of(store.dialect());
    }

    /** Returns the database that this thread reaches. */
    public Route route() throws SQLException {
        return Route.of(store.dataSource());
    }

    private Attempt readThenClaim(ClaimRequest wanted, Duration lease) throws SQLException {
        JobId name = wanted.job().orElseThrow();
        LeaseRow row = read(name);
        boolean isDue = (row.state() != LeaseRow.State.POSTPONED && !row.isInInterval())
                || wanted.earlyAt().equals(OptionalLong.of(row.epoch()));
        boolean isHeld = !row.isUnfinished() && row.state() == LeaseRow.State.HELD;
        boolean hasNothingToResume = wanted.isResuming() && !row.isUnfinished();
        if (row.isPaused() || !isDue || isDone(wanted.tick(), row) || isHeld || hasNothingToResume) {
            return new Attempt(Optional.empty(), Optional.of(row));
        }
        if (!row.isUnfinished()) {
            return new Attempt(
                    row.state() == LeaseRow.State.ABSENT ? create(wanted, lease) : claimFree(wanted, lease),
                    Optional.empty());
        }
        ReplacedRun replaced = new ReplacedRun(name, row, WorkerColumn.parse(wanted.worker()));
        ClaimRequest request = withTicket(wanted.afterReading(), replaced.column(), wanted.ticket());
        Optional<Lease> claim =
                row.state() == LeaseRow.State.EXPIRED ? takeOver(row, request, lease) : claimFree(request, lease);
        claim.ifPresent(made -> replaced.report(made.token(), request.isResuming(), store.listener()));
        return new Attempt(claim, Optional.empty());
    }

    /** The row of a free name can still be locked, by a purge or by a late write of its last run. */
    private Optional<Lease> claimFree(ClaimRequest request, Duration lease) throws SQLException {
        Optional<Lease> claim = claimer.claimOne(request, lease);
        return claim.isEmpty() && !request.isResuming() ? create(request, lease) : claim;
    }

    /**
     * A takeover leaves its claim unused if a session of the old worker cannot be ended. The row must then still show
     * the lost run and its attempt, so the new worker is written only once the claim can be used.
     */
    private Optional<Lease> takeOver(LeaseRow row, ClaimRequest request, Duration lease) throws SQLException {
        JobId name = request.job().orElseThrow();
        boolean keepsWorker = request.isResuming() || row.worker().run().isPresent();
        ClaimRequest first = keepsWorker ? withTicket(request, row.worker(), request.ticket()) : request;
        Optional<Lease> claim =
                takeover.makeClaimable(name) ? claimer.claimAtOnce(first.takingOver(), lease) : Optional.empty();
        if (claim.isPresent() && keepsWorker) {
            long epoch = claim.get().token().epoch();
            use(connection -> rows.setWorker(connection, name, epoch, request.worker(), NetworkTimeout.seconds(lease)));
        }
        return claim;
    }

    /** Returns a copy of the request whose worker column has its tick, and a new ticket. */
    private ClaimRequest withNewTicket(ClaimRequest request) throws SQLException {
        Optional<Ticket> ticket = Optional.of(tickets.next(Duration.of(request.leaseMicros(), ChronoUnit.MICROS)));
        return withTicket(request, WorkerColumn.parse(request.worker()).withTick(request.tick()), ticket);
    }

    private ClaimRequest withTicket(ClaimRequest request, WorkerColumn worker, Optional<Ticket> ticket)
            throws SQLException {
        ClaimRequest fitted = request.withWorker(fit(worker.withTicket(ticket)));
        if (!fitted.ticket().equals(ticket)) {
            throw new SQLDataException(
                    jobs + "." + jobs.workerColumn() + " has no room for the ticket of a claim. Widen that column to "
                            + WorkerColumn.USUAL_WIDTH + " characters.",
                    VALUE_TOO_LONG);
        }
        return fitted;
    }

    private Optional<Lease> create(ClaimRequest request, Duration lease) throws SQLException {
        if (jobs.sharedCounter().isEmpty()) {
            // The name may be a job's new one. Rows with the epoch predicate then have the epochs of its old name.
            long above = request.hasConstantName() ? use(rows::greatestEpoch) : 0;
            return claimer.create(request, lease, above);
        }
        JobId name = request.job().orElseThrow();
        use(connection -> {
            if (!rows.exists(connection, name)) {
                store.statements().addName(connection, name);
            }
            return name;
        });
        return claimer.claimAtOnce(request, lease);
    }

    /** Checks the length here, because a database may cut a name instead of refusing it. */
    public void requireValid(JobId id) throws SQLException {
        String name = id.toString();
        if (name.startsWith(NameRows.RESERVED)) {
            throw new IllegalArgumentException("The name " + id.printable()
                    + " is reserved. Choose one that does not begin with " + NameRows.RESERVED);
        }
        int length = name.codePointCount(0, name.length());
        if (length > widths.name()) {
            widths = use(rows::widths);
        }
        if (length > widths.name()) {
            throw new SQLDataException(
                    "The name " + id.printable() + " has " + length + " characters and does not fit into " + jobs + "."
                            + jobs.idColumn() + ". Shorten the name, or widen the column.",
                    VALUE_TOO_LONG);
        }
    }
}
