package dev.fencing.runtime;

import dev.fencing.runtime.internal.claim.Acknowledger;
import dev.fencing.runtime.internal.claim.ClaimState;
import dev.fencing.runtime.internal.claim.Claimer;
import dev.fencing.runtime.internal.claim.JobStore;
import dev.fencing.runtime.internal.events.Listeners;
import dev.fencing.runtime.internal.jdbc.Deadline;
import dev.fencing.runtime.internal.jdbc.Dialect;
import dev.fencing.runtime.internal.jdbc.H2;
import dev.fencing.runtime.internal.jdbc.JobSchema;
import dev.fencing.runtime.internal.jdbc.NetworkTimeout;
import dev.fencing.runtime.internal.jdbc.NoDatabase;
import dev.fencing.runtime.internal.jdbc.OwnWork;
import dev.fencing.runtime.internal.jdbc.RetryableFailure;
import dev.fencing.runtime.internal.renewal.RenewalConnections;
import dev.fencing.runtime.internal.store.ClaimRequest;
import dev.fencing.runtime.internal.store.Epochs;
import dev.fencing.runtime.internal.store.JobStatements;
import dev.fencing.runtime.internal.takeover.Takeover;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import javax.sql.DataSource;

/**
 * Issues claims on a job table. A job has one holder at a time, and each claim has a greater epoch than the last.
 *
 * <pre>{@code
 * Arbiter arbiter = Arbiter.of(dataSource, JobTable.of("jobs"));
 * for (Claim claim : arbiter.claimDue(10, "worker-7", Duration.ofSeconds(30))) {
 *     …
 *     arbiter.complete(claim.token()).orThrow();
 * }
 * }</pre>
 *
 * <p>Renewals, retries and rescues do not change the epoch, and it never decreases. Leases use the database's statement
 * time, not the worker's clock.
 *
 * <p>Methods that take a {@link Connection} join the caller's transaction and do not commit it. The others use their
 * own connection and commit independently, so pass a plain {@link DataSource}, not a transaction-aware proxy.
 *
 * <p>While a {@link FencedTransaction} of a claim is open, ending that claim on any other connection throws
 * {@link IllegalStateException}.
 *
 * <p>A deadlock, serialization failure or lock timeout throws {@link java.sql.SQLTransactionRollbackException}. It does
 * not mean that the claim was lost: retry in a new transaction. Thread-safe.
 *
 * <p>If the connection breaks while {@code complete}, {@code fail}, {@code retryLater} or {@code release} uses a
 * connection of its own, the runtime repeats the call once. It throws {@code OutcomeUnknownException} if the result is
 * still unclear.
 *
 * <p>In Spring, get the connection from {@code DataSourceUtils.getConnection}. A method that commits on its own throws
 * {@code IllegalStateException} if the pool gives it a connection with uncommitted work.
 */
@CheckReturnValue
public final class Arbiter {

    private final DataSource dataSource;
    private final JobTable jobs;
    private final Dialect dialect;
    private final Epochs epochs;
    private final JobStatements statements;
    private final FencingListener listener;
    private final Takeover takeover;
    private final JobStore store;
    private final Acknowledger acknowledger;
    private final Claimer claimer;

    private Arbiter(
            DataSource dataSource,
            JobTable jobs,
            Dialect dialect,
            Epochs epochs,
            FencingListener listener,
            Takeover takeover) {
        this.dataSource = dataSource;
        this.jobs = jobs;
        this.dialect = dialect;
        this.epochs = epochs;
        this.statements = new JobStatements(dialect, epochs);
        this.listener = listener;
        this.takeover = takeover;
        this.store = new JobStore(dataSource, dialect, epochs, statements, listener);
        this.acknowledger = new Acknowledger(store);
        this.claimer = new Claimer(store, takeover);
    }

    /**
     * Creates an arbiter for a job table.
     *
     * @throws SQLException if the database's metadata cannot be read
     * @throws UnsupportedDatabaseException if the database is not supported
     */
    public static Arbiter of(DataSource dataSource, JobTable jobs) throws SQLException {
        JobSchema schema = jobs.schema();
        if (dataSource instanceof NoDatabase) {
            // No statement is ever sent. With this dialect, a keeper does not search for paused workers either.
            return of(dataSource, jobs, new H2(), new Epochs("", schema));
        }
        return OwnWork.inOwnStatement(
                dataSource,
                connection -> of(
                        dataSource,
                        jobs,
                        Dialect.of(connection).forTable(connection, schema),
                        Epochs.in(connection, schema)));
    }

    private static Arbiter of(DataSource dataSource, JobTable jobs, Dialect dialect, Epochs epochs) {
        FencingListener listener = Listeners.flightRecorder();
        Takeover takeover = new Takeover(dataSource, epochs.jobs(), dialect, listener, true);
        return new Arbiter(dataSource, jobs, dialect, epochs, listener, takeover);
    }

    /** Returns a copy that also notifies this listener. */
    public Arbiter withListener(FencingListener added) {
        return with(Listeners.both(listener, added), takeover.sessions().canBeEnded());
    }

    /**
     * Returns a copy that does or does not end the database session of a worker that is paused in a fenced transaction,
     * when it takes over that worker's job. It does by default. Otherwise the session is only reported, and its locks
     * stay until the worker resumes.
     */
    public Arbiter withSessionTermination(boolean isEnabled) {
        return with(listener, isEnabled);
    }

    private Arbiter with(FencingListener newListener, boolean endsSessions) {
        Takeover newTakeover = new Takeover(dataSource, schema(), dialect, newListener, endsSessions);
        return new Arbiter(dataSource, jobs, dialect, epochs, newListener, newTakeover);
    }

    /** Returns the job table. */
    public JobTable jobs() {
        return jobs;
    }

    /**
     * Claims one job if it is pending and due, or if its lease has expired. If such a job's row is locked, it waits
     * about a second, and then ends the session of a paused holder.
     *
     * @param worker recorded for diagnosis only
     * @param lease the duration of the lease; at least a millisecond
     * @return the claim, or empty if the job is held, locked, finished, not yet due or missing
     */
    public Optional<Claim> claim(JobId job, String worker, Duration lease) throws SQLException {
        return claimer.claimOne(ClaimRequest.ofJob(job, worker, ClaimRequest.micros(lease), Optional.empty()), lease)
                .map(Claim::new);
    }

    /**
     * Claims the next due jobs, in one round trip if the database supports it. Jobs with expired leases come first,
     * then pending jobs by due time. Jobs that other workers are claiming are skipped. Up to four times a second, it
     * first looks for expired jobs whose rows are locked, and treats them as {@link #claim} does.
     *
     * <p>In a busy queue on PostgreSQL, a job can wait up to a second if it is enqueued ahead of the others, or its
     * lease has expired.
     *
     * @param limit the maximum number of jobs; at least 1
     * @param worker recorded for diagnosis only
     * @param lease the duration of the lease; at least a millisecond
     * @return the claims, in no particular order
     */
    public List<Claim> claimDue(int limit, String worker, Duration lease) throws SQLException {
        if (limit < 1) {
            throw new IllegalArgumentException("The claim limit must be at least 1, not " + limit + ".");
        }
        return claimer.claimDue(limit, worker, lease).stream().map(Claim::new).toList();
    }

    /**
     * Extends the lease from the database's current time. It never reacquires a job that was completed, released,
     * rescued or claimed again. An expired lease can be renewed until one of those happens, or until another keeper
     * revokes it if it is a named one.
     *
     * @throws IllegalStateException during a fenced transaction above READ COMMITTED that a renewal would fail
     */
    public Acknowledgement renew(FencingToken token, Duration lease) throws SQLException {
        if (ClaimState.of(token).snapshotTransactions().get() > 0) {
            throw new IllegalStateException("A renewal would fail the open fenced transaction, which runs above READ"
                    + " COMMITTED. Renew before the transaction, or run the job with a LeaseKeeper.");
        }
        long micros = ClaimRequest.micros(lease);
        int seconds = NetworkTimeout.seconds(lease);
        Deadline expiry = Deadline.after(lease);
        Acknowledgement answer = new RenewalConnections.Dedicated(dataSource)
                .use(lease, seconds, connection -> statements.renew(connection, token, micros, seconds));
        if (answer.isAccepted()) {
            ClaimState.of(token).leased(lease, expiry);
            listener.renewed(token);
        } else {
            listener.refused(answer);
        }
        return answer;
    }

    /** Marks the job as done. */
    public Acknowledgement complete(FencingToken token) throws SQLException {
        return acknowledger.send(JobStatements.COMPLETE, token);
    }

    /** Marks the job as permanently failed. */
    public Acknowledgement fail(FencingToken token) throws SQLException {
        return acknowledger.send(JobStatements.FAIL, token);
    }

    /**
     * Releases the job for a later retry under a new claim. That claim has a newer epoch, so the retry must read its
     * inputs again, or it can overwrite newer data.
     *
     * @param delay the time until the job is due, by the database's clock; not negative
     */
    public Acknowledgement retryLater(FencingToken token, Duration delay) throws SQLException {
        return acknowledger.send(JobStatements.RETRY_LATER, token, delayMicros(delay));
    }

    /** Releases the job, which can be claimed again immediately. */
    public Acknowledgement release(FencingToken token) throws SQLException {
        return acknowledger.send(JobStatements.RELEASE, token);
    }

    /**
     * Sets every job with an expired lease back to pending. This is optional, since claims also take such jobs, but
     * keeps the status column accurate for monitoring. Like a claim, it ends the database sessions of workers that are
     * paused in a fenced transaction of such a job.
     *
     * @return the number of jobs changed
     */
    public long rescue() throws SQLException {
        return takeover.rescue();
    }

    /**
     * Checks that the claim is current and locks it until the caller's transaction ends, which fences that
     * transaction's inserts. Call it last in the transaction, because the lock on the job's row delays renewals.
     *
     * @throws IllegalStateException if the connection is in auto-commit mode
     */
    public Acknowledgement confirm(Connection connection, FencingToken token) throws SQLException {
        return acknowledger.confirm(connection, token);
    }

    /**
     * Inserts a pending job in the caller's transaction. The table must need no columns beyond those of
     * {@link JobTable}.
     *
     * @param delay the time until the job is due, by the database's clock; not negative
     */
    public void enqueue(Connection connection, JobId job, Duration delay) throws SQLException {
        try {
            statements.enqueue(connection, job, delayMicros(delay));
        } catch (SQLException e) {
            throw RetryableFailure.of(e);
        }
    }

    /** Creates the job's row if necessary, and claims the job if it is free. */
    Optional<Claim> claimOrCreate(JobId job, String worker, Duration lease) throws SQLException {
        OwnWork.inOwnStatement(dataSource, connection -> {
            // Read first: inserting an existing job would wait for a paused worker that has locked its row.
            if (statements.status(connection, job).isEmpty()) {
                statements.enqueueIfAbsent(connection, job);
            }
            return job;
        });
        return claim(job, worker, lease);
    }

    /** Returns a job's status, or empty if it has no row. */
    Optional<String> status(JobId job) throws SQLException {
        return OwnWork.inOwnStatement(dataSource, connection -> statements.status(connection, job));
    }

    // The other public classes get their internal parts from the following methods.

    JobStore store() {
        return store;
    }

    Claimer claimer() {
        return claimer;
    }

    Acknowledger acknowledger() {
        return acknowledger;
    }

    Epochs epochs() {
        return epochs;
    }

    JobSchema schema() {
        return epochs.jobs();
    }

    DataSource dataSource() {
        return dataSource;
    }

    Dialect dialect() {
        return dialect;
    }

    FencingListener listener() {
        return listener;
    }

    Takeover takeover() {
        return takeover;
    }

    JobStatements statements() {
        return statements;
    }

    static long delayMicros(Duration delay) {
        if (delay.isNegative()) {
            throw new IllegalArgumentException("The delay must not be negative: " + delay);
        }
        return delay.toNanos() / 1000;
    }
}
