package dev.fencing.runtime.internal.store;

import dev.fencing.runtime.Acknowledgement;
import dev.fencing.runtime.FencingToken;
import dev.fencing.runtime.InternalAccess;
import dev.fencing.runtime.JobId;
import dev.fencing.runtime.internal.jdbc.Dialect;
import dev.fencing.runtime.internal.jdbc.Jdbc;
import dev.fencing.runtime.internal.jdbc.JobSchema;
import dev.fencing.runtime.internal.jdbc.Route;
import dev.fencing.runtime.internal.jdbc.TableHome;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The statements by which a holder renews, completes, fails or releases its job. Each requires the job's id, the epoch
 * and the claimed status, and for a name the {@link Ticket}. Every update count is checked, and the row is read only to
 * explain a count of 0.
 */
public final class JobStatements {

    /**
     * The condition that a claim is current. CONCAT keeps the planner from using an index on the status, so that it
     * finds the row by its id. The statistics of a queue are always outdated: PostgreSQL would assume that the partial
     * index of claimed jobs is empty, and scan all of it. CONCAT also works for an enum, and no planner optimises it
     * away.
     */
    private static final String HELD = " WHERE {id} = ? AND {epoch} = ? AND CONCAT({status}, '') = {claimed}";

    private static final String HELD_WITH_TICKET = HELD + " AND {worker} LIKE ?";

    private static final String RENEW = "UPDATE {jobs} SET {lease} = {later}" + HELD;
    public static final String COMPLETE = "UPDATE {jobs} SET {status} = {done}, {lease} = NULL" + HELD;
    public static final String FAIL = "UPDATE {jobs} SET {status} = {failed}, {lease} = NULL" + HELD;
    public static final String RETRY_LATER =
            "UPDATE {jobs} SET {status} = {pending}, {run_at} = {later}, {lease} = NULL" + HELD;
    public static final String RELEASE = "UPDATE {jobs} SET {status} = {pending}, {lease} = NULL" + HELD;

    /** As {@link #FAIL}, and keeps the time of the end, from which the pause before the next attempt counts. */
    public static final String FAIL_NOW = "UPDATE {jobs} SET {status} = {failed}, {lease} = {now}" + HELD;

    /** As {@link #RELEASE}, and keeps the time of the end. */
    public static final String RELEASE_NOW = "UPDATE {jobs} SET {status} = {pending}, {lease} = {now}" + HELD;

    /** Lets the lease end now, so that the run counts as lost. */
    public static final String EXPIRE = "UPDATE {jobs} SET {lease} = {now}" + HELD;

    /** Changes the row as little as possible; see {@link Dialect#clusterStep}. */
    private static final String TOUCH = "UPDATE {jobs} SET {run_at} = {after}({run_at}) WHERE {id} = ? AND {epoch} = ?";

    private static final String ENQUEUE = """
            INSERT INTO {jobs} ({id}, {status}, {run_at}, {epoch}) VALUES (?, {pending}, {later}, 0)
            """;
    /** Completes a run of a named lease and starts its minimum interval. The claim has stored its start as run_at. */
    public static final String SUCCEED =
            "UPDATE {jobs} SET {status} = {done}, {lease} = NULL, {run_at} = {after}({run_at})" + HELD;

    private static final String ADD_NAME = """
            INSERT INTO {jobs} ({id}, {status}, {run_at}, {epoch})
            SELECT ?, {pending}, {now}, COALESCE(MAX(purged.{epoch}), 0) FROM {jobs} AS purged WHERE purged.{id} = %s
            """.formatted(Purge.FLOOR);

    private static final String READ_STATE = "SELECT {epoch}, {status}, {worker} FROM {jobs} WHERE {id} = ? ";

    public static final String SHARE = "SELECT 1 FROM {jobs}" + HELD + " FOR SHARE";

    private static final String BY_ID = "WHERE {id} = ?";
    private static final int MAX_HOMES = 4096;

    private final Dialect dialect;
    private final Epochs epochs;
    private final JobSchema jobs;
    private final String rowCondition;
    private final Map<Route, TableHome> homes = new ConcurrentHashMap<>();

    public JobStatements(Dialect dialect, Epochs epochs) {
        this(dialect, epochs, epochs.jobs(), BY_ID);
    }

    private JobStatements(Dialect dialect, Epochs epochs, JobSchema jobs, String rowCondition) {
        this.dialect = dialect;
        this.epochs = epochs;
        this.jobs = jobs;
        this.rowCondition = rowCondition;
    }

    /** Returns where this connection finds the table. Only the first claim on each route takes a round trip. */
    public TableHome home(Connection connection, Route route) throws SQLException {
        TableHome home = homes.get(route);
        if (home == null) {
            if (homes.size() >= MAX_HOMES) {
                homes.clear();
            }
            home = TableHome.of(connection, dialect, jobs);
            homes.put(route, home);
        }
        return home;
    }

    /** Returns the same statements for a session that may be in another schema. */
    public JobStatements in(TableHome home) {
        return new JobStatements(dialect, epochs, home.jobs(), rowCondition);
    }

    /** Returns the same statements, which find the row by PostgreSQL's {@code ctid} and read no index. */
    public JobStatements at(String address) {
        return new JobStatements(
                dialect, epochs, jobs, "WHERE ctid = '" + address + "' AND CONCAT({id}, '') = CONCAT(?, '')");
    }

    /**
     * Extends the lease.
     *
     * @param seconds how long to wait for the job's row, which a transaction of the same worker may have locked
     */
    public Acknowledgement renew(Connection connection, FencingToken token, long leaseMicros, int seconds)
            throws SQLException {
        epochs.requireOwn(token);
        if (Jdbc.updateWithin(connection, seconds, sql(RENEW, token), parameters(token, leaseMicros)) == 1) {
            return new Acknowledgement.Accepted(token);
        }
        Acknowledgement state = readState(connection, token, "FOR UPDATE", seconds);
        // The claim is current, but the update count was 0. That is normal if the driver counts only changed rows,
        // because a second renewal within one clock tick stores the same expiry time.
        if (state.isAccepted() && !dialect.mayCountChangedRows()) {
            throw unchanged(token);
        }
        return state;
    }

    /**
     * As {@link #renew}, but returns empty at once if the claim is current and another transaction has locked the row.
     * In auto-commit mode no lock outlasts a statement, so a process that is paused here cannot block a takeover.
     */
    public Optional<Acknowledgement> renewUnlessLocked(
            Connection connection, FencingToken token, long leaseMicros, int seconds) throws SQLException {
        return isHeldAndUnlocked(connection, token)
                ? Optional.of(renew(connection, token, leaseMicros, seconds))
                : Optional.of(read(connection, token)).filter(state -> !state.isAccepted());
    }

    public boolean isHeldAndUnlocked(Connection connection, FencingToken token) throws SQLException {
        return Jdbc.exists(
                connection,
                sql("SELECT 1 FROM {jobs}" + HELD + " " + dialect.tryUpdateLock(), token),
                parameters(token));
    }

    /** Reads the state of the claim without a lock. */
    public Acknowledgement read(Connection connection, FencingToken token) throws SQLException {
        return readState(connection, token, "", 0);
    }

    public Acknowledgement acknowledge(
            Connection connection, String statement, FencingToken token, Object... leadingValues) throws SQLException {
        epochs.requireOwn(token);
        String sql = sql(statement, token);
        Object[] parameters = parameters(token, leadingValues);
        if (Jdbc.update(connection, sql, parameters) == 1) {
            return new Acknowledgement.Accepted(token);
        }
        Acknowledgement state = readState(connection, token, "FOR UPDATE", 0);
        if (state.isAccepted() && Jdbc.update(connection, sql, parameters) != 1) {
            throw unchanged(token);
        }
        return state;
    }

    /** Whether an acknowledgement's SQL sets this status, as {@link #COMPLETE} sets 'done'. */
    public boolean setsStatus(String statement, String status) {
        return jobs.sql(statement).contains(jobs.sql("SET {status} = '") + status + "'");
    }

    private IllegalStateException unchanged(FencingToken token) {
        return new IllegalStateException(token + " is still held, but its row in " + jobs
                + " was not updated. Check for a trigger that discards updates.");
    }

    /** Checks that the claim is current, and locks it until the transaction ends. */
    public Acknowledgement confirm(Connection connection, FencingToken token) throws SQLException {
        epochs.requireOwn(token);
        OptionalLong step = dialect.clusterStep();
        if (step.isPresent()) {
            Jdbc.update(
                    connection,
                    sql(TOUCH),
                    -step.getAsLong(),
                    dialect.bindable(token.jobId().value()),
                    token.epoch());
        }
        return readState(connection, token, dialect.shareLock(), 0);
    }

    /**
     * Reads the state of the claim. Without a lock, the read would see InnoDB's snapshot and could miss a newer claim.
     *
     * @param seconds the timeout for the lock; 0 means none
     */
    private Acknowledgement readState(Connection connection, FencingToken token, String lock, int seconds)
            throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql(READ_STATE) + lock)) {
            Jdbc.bind(statement, dialect.bindable(token.jobId().value()));
            try (ResultSet row = Jdbc.queryWithin(statement, seconds)) {
                if (!row.next()) {
                    return new Acknowledgement.MissingJob(token);
                }
                long epoch = row.getLong(1);
                String status = row.getString(2);
                if (epoch != token.epoch() || lacksTicket(Objects.requireNonNullElse(row.getString(3), ""), token)) {
                    return new Acknowledgement.Superseded(token, epoch);
                }
                return jobs.claimedStatus().equals(status)
                        ? new Acknowledgement.Accepted(token)
                        : new Acknowledgement.NotHeld(token, status);
            }
        }
    }

    /** A pause overwrites the worker column of a run that has ended. That does not make it another claim. */
    private static boolean lacksTicket(String worker, FencingToken token) {
        return !worker.contains(InternalAccess.ticket(token))
                && !WorkerColumn.parse(worker).isPaused();
    }

    public void enqueue(Connection connection, JobId job, long delayMicros) throws SQLException {
        Jdbc.update(connection, sql(ENQUEUE), dialect.bindable(job.value()), delayMicros);
    }

    /** Inserts a name's row unless it exists. Its epochs continue above those that {@link Purge} has deleted. */
    public void addName(Connection connection, JobId name) throws SQLException {
        dialect.insertIfAbsent(connection, sql(ADD_NAME), dialect.bindable(name.value()));
    }

    /** Inserts a job's row unless it exists. */
    public void enqueueIfAbsent(Connection connection, JobId job) throws SQLException {
        Object id = dialect.bindable(job.value());
        dialect.insertIfAbsent(connection, sql(ENQUEUE), id, 0L);
    }

    /** Returns a job's status, or empty if it has no row. */
    public Optional<String> status(Connection connection, JobId job) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql(READ_STATE))) {
            Jdbc.bind(statement, dialect.bindable(job.value()));
            try (ResultSet row = statement.executeQuery()) {
                return row.next() ? Optional.of(row.getString(2)) : Optional.empty();
            }
        }
    }

    /** Returns the parameters of a statement from {@link #sql(String, FencingToken)}. */
    public Object[] parameters(FencingToken token, Object... leadingValues) {
        List<Object> parameters = new ArrayList<>(List.of(leadingValues));
        parameters.add(dialect.bindable(token.jobId().value()));
        parameters.add(token.epoch());
        String ticket = InternalAccess.ticket(token);
        if (!ticket.isEmpty()) {
            parameters.add("%" + ticket + "%");
        }
        return parameters.toArray();
    }

    /** Returns a statement that requires this claim to be held. */
    public String sql(String statement, FencingToken token) {
        return sql(InternalAccess.ticket(token).isEmpty() ? statement : statement.replace(HELD, HELD_WITH_TICKET));
    }

    public String sql(String statement) {
        return dialect.withClock(jobs.sql(statement.replace(BY_ID, rowCondition)));
    }
}
