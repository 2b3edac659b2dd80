package dev.fencing.runtime;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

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
 */
@CheckReturnValue
public final class Arbiter {

    private final DataSource dataSource;
    private final JobTable jobs;
    private final Epochs epochs;
    private final Dialect dialect;
    private final JobStatements statements;
    private final FencingListener listener;
    private final Acknowledger acknowledger;
    private final JobFilter filter;
    private final ClaimScanCursor cursor;
    private final Takeover takeover;

    private Arbiter(
            DataSource dataSource,
            Epochs epochs,
            Dialect dialect,
            FencingListener listener,
            JobFilter filter,
            ClaimScanCursor cursor,
            Takeover takeover) {
        this.dataSource = dataSource;
        this.jobs = epochs.jobs();
        this.epochs = epochs;
        this.dialect = dialect;
        this.statements = new JobStatements(dialect, epochs);
        this.listener = listener;
        this.acknowledger = new Acknowledger(dataSource, dialect, statements, listener);
        this.filter = filter;
        this.cursor = cursor;
        this.takeover = takeover;
    }

    /**
     * Creates an arbiter for a job table.
     *
     * @throws SQLException if the database's metadata cannot be read
     * @throws UnsupportedDatabaseException if the database is not supported
     */
    public static Arbiter of(DataSource dataSource, JobTable jobs) throws SQLException {
        Objects.requireNonNull(jobs);
        return Jdbc.inOwnStatement(dataSource, connection -> {
            Dialect dialect = Dialect.of(connection).forTable(connection, jobs);
            FencingListener listener = Listeners.flightRecorder();
            Takeover takeover = new Takeover(dataSource, jobs, dialect, listener, true);
            return new Arbiter(
                    dataSource,
                    Epochs.in(connection, jobs),
                    dialect,
                    listener,
                    JobFilter.NONE,
                    new ClaimScanCursor(),
                    takeover);
        });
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
        Takeover newTakeover = new Takeover(dataSource, jobs, dialect, newListener, endsSessions);
        return new Arbiter(dataSource, epochs, dialect, newListener, filter, new ClaimScanCursor(), newTakeover);
    }

    /**
     * Returns an arbiter whose {@link #claimDue} and {@link #completeAndClaimNext} take only jobs with one of these
     * values in a column, such as a queue or job type. Several filters must all match. Other methods are not affected,
     * and one keeper can run the claims of all filters. Keep the result: it remembers where in the queue its next claim
     * starts to look.
     *
     * @throws IllegalArgumentException if the column is not a plain identifier, or no value is given
     */
    public Arbiter withFilter(String column, Object... values) {
        return new Arbiter(
                dataSource,
                epochs,
                dialect,
                listener,
                filter.and(column, List.of(values)),
                new ClaimScanCursor(),
                takeover);
    }

    Arbiter withFilterOf(Claim claim) {
        Arbiter source = claim.source().orElse(this);
        return source.filter.equals(filter)
                ? this
                : new Arbiter(dataSource, epochs, dialect, listener, source.filter, source.cursor, takeover);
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
        return claimer().claimOne(ClaimRequest.ofJob(job, worker, micros(lease), Optional.empty()), lease);
    }

    /**
     * Claims the next due jobs, in one round trip if the database supports it. Jobs with expired leases come first,
     * then pending jobs by due time. Jobs that other workers are claiming are skipped. Up to four times a second, it
     * first looks for expired jobs whose rows are locked, and treats them as {@link #claim} does.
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
        return claimer().claimDue(limit, worker, lease);
    }

    /**
     * Completes a job and claims the next due one in a single transaction, which saves a commit per job. It takes one
     * round trip if the database supports it. Safe to retry if the outcome of the commit is unknown.
     *
     * @param done the token of the job to complete
     * @param worker recorded for diagnosis only
     * @param lease the duration of the lease; at least a millisecond
     * @return the next claim, or empty if no job is due
     * @throws FencedOutException if the claim was lost; no job is claimed in that case
     */
    public Optional<Claim> completeAndClaimNext(FencingToken done, String worker, Duration lease) throws SQLException {
        epochs.requireOwn(done);
        return claimer().completeAndClaimNext(done, worker, lease);
    }

    /**
     * Extends the lease from the database's current time. It never reacquires a job that was completed, released,
     * rescued or claimed again. An expired lease can be renewed until one of those happens.
     *
     * @throws IllegalStateException during a fenced transaction above READ COMMITTED that a renewal would fail
     */
    public Acknowledgement renew(FencingToken token, Duration lease) throws SQLException {
        if (token.state().snapshotTransactions().get() > 0) {
            throw new IllegalStateException("A renewal would fail the open fenced transaction, which runs above READ"
                    + " COMMITTED. Renew before the transaction, or run the job with a LeaseKeeper.");
        }
        long micros = micros(lease);
        int seconds = NetworkTimeout.seconds(lease);
        Deadline expiry = Deadline.after(lease);
        Acknowledgement answer = new RenewalConnections.Dedicated(dataSource)
                .use(lease, seconds, connection -> statements.renew(connection, token, micros, seconds));
        if (answer.isAccepted()) {
            token.state().leased(lease, expiry);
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

    /** Marks the job as done, in the caller's transaction. */
    public Acknowledgement complete(Connection connection, FencingToken token) throws SQLException {
        return acknowledger.send(connection, JobStatements.COMPLETE, token);
    }

    /** Marks several jobs as done, as one batch in one transaction. The results are in token order. */
    public List<Acknowledgement> completeAll(List<FencingToken> tokens) throws SQLException {
        if (tokens.size() < 2) {
            return tokens.isEmpty() ? List.of() : List.of(complete(tokens.get(0)));
        }
        return acknowledger.completeAll(tokens);
    }

    /** Marks the job as permanently failed. */
    public Acknowledgement fail(FencingToken token) throws SQLException {
        return acknowledger.send(JobStatements.FAIL, token);
    }

    /** Marks the job as permanently failed, in the caller's transaction. */
    public Acknowledgement fail(Connection connection, FencingToken token) throws SQLException {
        return acknowledger.send(connection, JobStatements.FAIL, token);
    }

    /**
     * Releases the job for a later retry under a new claim.
     *
     * @param delay the time until the job is due, by the database's clock; not negative
     */
    public Acknowledgement retryLater(FencingToken token, Duration delay) throws SQLException {
        return acknowledger.send(JobStatements.RETRY_LATER, token, delayMicros(delay));
    }

    /** As {@link #retryLater(FencingToken, Duration)}, in the caller's transaction. */
    public Acknowledgement retryLater(Connection connection, FencingToken token, Duration delay) throws SQLException {
        return acknowledger.send(connection, JobStatements.RETRY_LATER, token, delayMicros(delay));
    }

    /** Releases the job, which can be claimed again immediately. */
    public Acknowledgement release(FencingToken token) throws SQLException {
        return acknowledger.send(JobStatements.RELEASE, token);
    }

    /** As {@link #release(FencingToken)}, in the caller's transaction. */
    public Acknowledgement release(Connection connection, FencingToken token) throws SQLException {
        return acknowledger.send(connection, JobStatements.RELEASE, token);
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
        Jdbc.requireTransaction(connection);
        try {
            Acknowledgement answer = statements.confirm(connection, token);
            renewIfBlocked(connection, token);
            return acknowledger.report(answer);
        } catch (SQLException e) {
            throw RetryableFailure.of(e);
        }
    }

    /**
     * As {@link Execution#inTransaction}, for a claim that is not being run by a {@link LeaseKeeper}.
     *
     * @throws FencedOutException if the claim is not current; the transaction is rolled back
     * @throws OutcomeUnknownException if the answer to the commit was lost, and it may have taken effect
     */
    @CanIgnoreReturnValue
    public <T extends @Nullable Object, X extends Exception> T inTransaction(
            DataSource pool, FencingToken token, FencedTransaction.Work<T, X> work) throws SQLException, X {
        return FencedTransaction.run(
                new TransactionFence(this, token, Optional.empty()), pool, OptionalInt.empty(), work);
    }

    /**
     * Renews the lease in the caller's transaction if the last background renewal found the job's row locked, as it is
     * by this transaction. Otherwise the lease could already have expired when the commit frees the row.
     */
    void renewIfBlocked(Connection connection, FencingToken token) throws SQLException {
        Optional<Duration> lease = token.state().blockedRenewal();
        if (lease.isPresent()) {
            statements.renewUnlessLocked(connection, token, micros(lease.get()), 0);
        }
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
        Jdbc.inOwnStatement(dataSource, connection -> {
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
        return Jdbc.inOwnStatement(dataSource, connection -> statements.status(connection, job));
    }

    Claimer claimer() {
        return new Claimer(this, epochs, acknowledger, filter, cursor);
    }

    void requireOwn(FencingToken token) {
        epochs.requireOwn(token);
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

    static long micros(Duration lease) {
        if (lease.compareTo(Duration.ofMillis(1)) < 0) {
            throw new IllegalArgumentException("The lease must be at least 1 ms, not " + lease + ".");
        }
        return lease.toNanos() / 1000;
    }

    private static long delayMicros(Duration delay) {
        if (delay.isNegative()) {
            throw new IllegalArgumentException("The delay must not be negative: " + delay);
        }
        return delay.toNanos() / 1000;
    }
}
