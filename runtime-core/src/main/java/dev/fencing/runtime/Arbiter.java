package dev.fencing.runtime;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * Hands out the claims on a job table, one holder at a time, each with a newer epoch than the last.
 *
 * <pre>{@code
 * Arbiter arbiter = Arbiter.of(dataSource, JobTable.of("jobs"));
 * for (Claim claim : arbiter.claimDue(10, "worker-7", Duration.ofSeconds(30))) {
 *     …
 *     arbiter.complete(claim.token()).orThrow();
 * }
 * }</pre>
 *
 * <p>Only a claim moves the epoch: no renewal, no retry, no rescue does, and nothing moves it back. Time is the
 * database's own when the statement runs; the worker's clock decides nothing.
 *
 * <p>Claims, and what is said without a {@link Connection}, use a connection of their own, so that they neither wait
 * for the caller's transaction nor vanish with it: give it a plain {@link DataSource}, not one bound to a framework's
 * transactions. Methods with a {@link Connection} take part in the caller's transaction and leave its end to the
 * caller.
 *
 * <p>While a {@link FencedTransaction} of a claim is open, ending that claim on any other connection throws
 * {@link IllegalStateException}.
 *
 * <p>Every method throws {@link java.sql.SQLTransactionRollbackException} where the database gave up on a deadlock, a
 * serialization failure or a lock: nobody knows who is newer then; retry in a fresh transaction. Safe for use by
 * several threads.
 */
@CheckReturnValue
public final class Arbiter {

    private static final Logger LOGGER = System.getLogger(Arbiter.class.getName());

    private final DataSource dataSource;
    private final JobTable jobs;
    private final Epochs epochs;
    private final Dialect dialect;
    private final JobStatements statements;
    private final FencingListener listener;
    private final Acknowledger acknowledger;
    private final JobFilter filter;
    private final QueueFront front;

    private Arbiter(
            DataSource dataSource,
            Epochs epochs,
            Dialect dialect,
            FencingListener listener,
            JobFilter filter,
            QueueFront front) {
        this.dataSource = dataSource;
        this.jobs = epochs.jobs();
        this.epochs = epochs;
        this.dialect = dialect;
        this.statements = new JobStatements(dialect, epochs);
        this.listener = listener;
        this.acknowledger = new Acknowledger(dataSource, statements, listener);
        this.filter = filter;
        this.front = front;
    }

    /**
     * The arbiter of a job table.
     *
     * @throws SQLException if the database cannot be asked what it is
     * @throws UnsupportedDatabaseException if it is none that is known here
     */
    public static Arbiter of(DataSource dataSource, JobTable jobs) throws SQLException {
        Objects.requireNonNull(jobs);
        return Jdbc.inOwnStatement(
                dataSource,
                connection -> new Arbiter(
                        dataSource,
                        Epochs.in(connection, jobs),
                        Dialect.of(connection).forTable(connection, jobs),
                        Listeners.flightRecorder(),
                        JobFilter.NONE,
                        new QueueFront()));
    }

    /** The same arbiter, telling this listener as well. */
    public Arbiter withListener(FencingListener added) {
        return new Arbiter(dataSource, epochs, dialect, Listeners.both(listener, added), filter, new QueueFront());
    }

    /**
     * Returns an arbiter whose {@link #claimDue} and {@link #completeAndClaimNext} take only jobs with one of these
     * values in a column, such as a queue or job type. Several filters must all match. Other methods are not affected,
     * and one keeper can run the claims of all filters. Keep the result: it remembers its position in the queue.
     *
     * @throws IllegalArgumentException if the column is not a plain identifier, or no value is given
     */
    public Arbiter withFilter(String column, Object... values) {
        return new Arbiter(
                dataSource, epochs, dialect, listener, filter.and(column, List.of(values)), new QueueFront());
    }

    Arbiter withFilterOf(Claim claim) {
        Arbiter source = claim.source().orElse(this);
        return source.filter.equals(filter)
                ? this
                : new Arbiter(dataSource, epochs, dialect, listener, source.filter, source.front);
    }

    /** The table that serialises the claims. */
    public JobTable jobs() {
        return jobs;
    }

    /**
     * Claims one job, if it is pending and due, or its lease has run out.
     *
     * @param worker who claims, for people to read
     * @param lease for how long; at least a millisecond
     * @return the claim, or empty if the job is held, ended, not due yet or not there
     */
    public Optional<Claim> claim(JobId job, String worker, Duration lease) throws SQLException {
        List<Claim> claims = claim(ClaimRequest.ofJob(job, worker, micros(lease)), lease);
        return claims.isEmpty() ? Optional.empty() : Optional.of(claims.get(0));
    }

    /**
     * Claims the next jobs that are due, in one round trip where the database can: first those whose lease has run out,
     * then pending ones, longest due first. Jobs that others are claiming right now are skipped.
     *
     * @param limit how many at most; at least 1
     * @param worker who claims, for people to read
     * @param lease for how long; at least a millisecond
     * @return the claims, in no particular order; fewer than the limit if no more were due
     */
    public List<Claim> claimDue(int limit, String worker, Duration lease) throws SQLException {
        if (limit < 1) {
            throw new IllegalArgumentException("The claim limit must be at least 1, not " + limit + ".");
        }
        Optional<Instant> begin = front.begin();
        ClaimRequest request = ClaimRequest.ofDue(limit, worker, micros(lease), begin, filter);
        List<Claim> claims = claim(request, lease);
        if (begin.isEmpty() || claims.size() == limit) {
            return claims;
        }
        ClaimRequest rest = request.fromBeginning(limit - claims.size());
        return claims.isEmpty() ? claim(rest, lease) : withRest(claims, rest, lease);
    }

    /** The jobs in hand must not get lost; whatever is wrong will show again in the next claim. */
    private List<Claim> withRest(List<Claim> claims, ClaimRequest rest, Duration lease) {
        List<Claim> all = new ArrayList<>(claims);
        try {
            all.addAll(claim(rest, lease));
        } catch (SQLException e) {
            LOGGER.log(Level.DEBUG, "Claiming further jobs failed. Returning those already claimed.", e);
        }
        return List.copyOf(all);
    }

    /**
     * Ends a job as done and claims the next one that is due, in one transaction, and in one round trip where the
     * database can: a worker that runs one job after the other waits for the disk once for each, and not twice. May be
     * called again if nobody knows whether it was committed; a job that is done stays so.
     *
     * @param done the claim whose job is done
     * @param worker who claims, for people to read
     * @param lease for how long; at least a millisecond
     * @return the next claim, or empty if no job is due
     * @throws FencedOutException if the claim did not stand, saying why; nothing was claimed then
     */
    public Optional<Claim> completeAndClaimNext(FencingToken done, String worker, Duration lease) throws SQLException {
        epochs.requireOwn(done);
        ClaimRequest request = ClaimRequest.ofDue(1, worker, micros(lease), front.begin(), filter);
        done.state().sending();
        List<Claim> claims = claim(request.completing(done), lease);
        if (claims.isEmpty()) {
            // Refused, or done before, or nothing was found where the queue was looked at.
            acknowledger
                    .send(done, connection -> statements.completeIfHeld(connection, done))
                    .orThrow();
            claims = claim(request.fromBeginning(1), lease);
        }
        done.state().set(ClaimState.Step.ENDED);
        return claims.stream().findFirst();
    }

    private List<Claim> claim(ClaimRequest request, Duration lease) throws SQLException {
        long asked = System.nanoTime();
        Jdbc.Work<List<ClaimedJob>> claiming = connection -> dialect.claim(connection, jobs, request);
        List<ClaimedJob> claimed = dialect.claimsInOneStatement(jobs, request)
                ? Jdbc.inOwnStatement(dataSource, claiming)
                : Jdbc.inOwnTransaction(dataSource, claiming);
        if (request.job().isEmpty()) {
            front.found(request, claimed);
        }
        Deadline deadline = Deadline.of(asked, lease);
        List<Claim> claims = claimed.stream()
                .map(row -> new Claim(epochs.token(row.job(), row.epoch()), lease, deadline, Optional.of(this), false))
                .toList();
        claims.forEach(claim -> listener.claimed(claim.token()));
        return claims;
    }

    /**
     * Extends the lease, counted from now by the database's clock. It takes nothing back: if the job was completed,
     * released, rescued or claimed by another, it stays so. A lease that has run out while nobody took the job can
     * still be renewed.
     */
    public Acknowledgement renew(FencingToken token, Duration lease) throws SQLException {
        long micros = micros(lease);
        int seconds = NetworkTimeout.seconds(lease);
        Acknowledgement answer = new RenewalConnections.Dedicated(dataSource)
                .use(lease, seconds, connection -> statements.renew(connection, token, micros, seconds));
        if (answer.isAccepted()) {
            listener.renewed(token);
        } else {
            listener.refused(answer);
        }
        return answer;
    }

    /** Ends the job as done. */
    public Acknowledgement complete(FencingToken token) throws SQLException {
        return acknowledger.send(JobStatements.COMPLETE, token);
    }

    /** Ends the job as done, together with what else the caller's transaction does. */
    public Acknowledgement complete(Connection connection, FencingToken token) throws SQLException {
        return acknowledger.send(connection, JobStatements.COMPLETE, token);
    }

    /** Ends many jobs as done, as one batch in one transaction; the answers are in the order of the tokens. */
    public List<Acknowledgement> completeAll(List<FencingToken> tokens) throws SQLException {
        if (tokens.size() < 2) {
            return tokens.isEmpty() ? List.of() : List.of(complete(tokens.get(0)));
        }
        return acknowledger.completeAll(tokens);
    }

    /** Ends the job as failed, for good. */
    public Acknowledgement fail(FencingToken token) throws SQLException {
        return acknowledger.send(JobStatements.FAIL, token);
    }

    /** Ends the job as failed, for good, together with what else the caller's transaction does. */
    public Acknowledgement fail(Connection connection, FencingToken token) throws SQLException {
        return acknowledger.send(connection, JobStatements.FAIL, token);
    }

    /**
     * Gives the job back to be tried again, by a new claim with a new epoch.
     *
     * @param delay how long from now, by the database's clock, until it is due again; not negative
     */
    public Acknowledgement retryLater(FencingToken token, Duration delay) throws SQLException {
        return acknowledger.send(JobStatements.RETRY_LATER, token, delayMicros(delay));
    }

    /** As {@link #retryLater(FencingToken, Duration)}, together with what else the caller's transaction does. */
    public Acknowledgement retryLater(Connection connection, FencingToken token, Duration delay) throws SQLException {
        return acknowledger.send(connection, JobStatements.RETRY_LATER, token, delayMicros(delay));
    }

    /** Gives the job back as it was; it is due at once. */
    public Acknowledgement release(FencingToken token) throws SQLException {
        return acknowledger.send(JobStatements.RELEASE, token);
    }

    /** As {@link #release(FencingToken)}, together with what else the caller's transaction does. */
    public Acknowledgement release(Connection connection, FencingToken token) throws SQLException {
        return acknowledger.send(connection, JobStatements.RELEASE, token);
    }

    /**
     * Makes every job pending again whose lease has run out by the database's clock. Claims find such jobs without it;
     * this is for those who look at the table.
     *
     * @return how many
     */
    public long rescue() throws SQLException {
        return Jdbc.inOwnStatement(dataSource, statements::rescue);
    }

    /**
     * Asks whether a claim stands, and keeps it standing until the caller's transaction ends: what the transaction
     * inserts meanwhile is fenced by the arbiter. Call it last in the transaction, since the lock holds up renewals.
     *
     * @throws IllegalStateException if the connection commits by itself, so that there is no transaction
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
     * As {@link Execution#inTransaction}, for a claim that no keeper runs.
     *
     * @throws FencedOutException if the claim is not current; the transaction is rolled back
     */
    @CanIgnoreReturnValue
    public <T extends @Nullable Object, X extends Exception> T inTransaction(
            DataSource pool, FencingToken token, FencedTransaction.Work<T, X> work) throws SQLException, X {
        return FencedTransaction.run(this, pool, token, work);
    }

    /** Renews in a transaction that has held up the keeper's renewals, so that it does not commit an expired lease. */
    void renewIfBlocked(Connection connection, FencingToken token) throws SQLException {
        Optional<Duration> lease = token.state().blockedRenewal();
        if (lease.isPresent()) {
            statements.renewUnlessLocked(connection, token, micros(lease.get()), 0);
        }
    }

    /**
     * Inserts a pending job in the caller's transaction, for tables that need no more than the columns of
     * {@link JobTable}.
     *
     * @param delay how long from now, by the database's clock, until it is due; not negative
     */
    public void enqueue(Connection connection, JobId job, Duration delay) throws SQLException {
        try {
            statements.enqueue(connection, job, delayMicros(delay));
        } catch (SQLException e) {
            throw RetryableFailure.of(e);
        }
    }

    /** Makes sure that a job has its row, and claims it if it is free. */
    Optional<Claim> claimOrCreate(JobId job, String worker, Duration lease) throws SQLException {
        Jdbc.inOwnStatement(dataSource, connection -> {
            statements.enqueueIfAbsent(connection, job);
            return job;
        });
        return claim(job, worker, lease);
    }

    /** Where a job stands; empty if it is not there. */
    Optional<String> status(JobId job) throws SQLException {
        return Jdbc.inOwnStatement(dataSource, connection -> statements.status(connection, job));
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
