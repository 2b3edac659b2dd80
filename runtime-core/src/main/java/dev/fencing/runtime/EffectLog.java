package dev.fencing.runtime;

import dev.fencing.runtime.internal.jdbc.Identifier;
import dev.fencing.runtime.internal.jdbc.Jdbc;
import dev.fencing.runtime.internal.jdbc.RetryableFailure;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;

/**
 * Makes the steps of a job idempotent, so that a retry skips those that an earlier execution committed. It complements
 * fencing and does not replace it.
 *
 * <p>The key (job, step) is the same under every claim, and is recorded in the transaction of the effect.
 *
 * <pre>{@code
 * effects.once(connection, execution, "successor", () -> arbiter.enqueue(connection, JobId.of(next), Duration.ZERO));
 * }</pre>
 *
 * <p>The table is in the job table's database. Its columns are {@code job_id} and {@code step}, which form the primary
 * key, and {@code epoch}.
 *
 * <p>Under a named lease, steps are recorded for the name, not for the run. Include the period in the step's name, as
 * in {@code bonus-2030-01-31}, and give the column {@code job_id} a text type.
 */
public final class EffectLog {

    private final Arbiter arbiter;
    private final String table;
    private final String insert;

    private EffectLog(Arbiter arbiter, String table) {
        this.arbiter = arbiter;
        this.table = table;
        this.insert = "INSERT INTO " + table + " (job_id, step, epoch) VALUES (?, ?, ?)";
    }

    /**
     * Creates a log that uses the named table.
     *
     * @throws IllegalArgumentException if the name is not a plain identifier, optionally with a schema
     */
    public static EffectLog of(Arbiter arbiter, String table) {
        return new EffectLog(arbiter, Identifier.table(table));
    }

    /**
     * Checks and locks the claim, then records a step in the caller's transaction.
     *
     * @param step the step's name, the same in every execution of the job
     * @return false if the step was already recorded
     * @throws FencedOutException if the claim was lost
     * @throws IllegalStateException if the connection is in auto-commit mode, which could commit the step without its
     *     effect
     */
    @CheckReturnValue
    boolean record(Connection connection, FencingToken token, String step) throws SQLException {
        arbiter.confirm(connection, token).orThrow();
        return insert(connection, token, step);
    }

    /** As {@link #record(Connection, FencingToken, String)}. A lost claim cancels the execution. */
    @CheckReturnValue
    boolean record(Connection connection, Execution execution, String step) throws SQLException {
        execution.confirm(connection);
        return insert(connection, execution.token(), step);
    }

    private boolean insert(Connection connection, FencingToken token, String step) throws SQLException {
        Object job = arbiter.dialect().bindable(token.jobId().value());
        try {
            boolean isNew = arbiter.dialect().insertIfAbsent(connection, insert, job, step, token.epoch());
            if (!isNew) {
                requireSame(connection, job, step);
            }
            return isNew;
        } catch (SQLException e) {
            throw RetryableFailure.of(e);
        }
    }

    /**
     * Throws if the recorded step only matches by collation, as 'mail-a' matches 'mail-A' on MySQL. The second step
     * would otherwise be skipped as a repetition of the first.
     */
    private void requireSame(Connection connection, Object job, String step) throws SQLException {
        String sql = "SELECT job_id, step FROM " + table + " WHERE job_id = ? AND step = ?";
        try (PreparedStatement query = connection.prepareStatement(sql)) {
            Jdbc.bind(query, job, step);
            try (ResultSet found = query.executeQuery()) {
                if (found.next() && !(isSame(job, found.getString(1)) && isSame(step, found.getString(2)))) {
                    throw new IllegalStateException(
                            table + " treats step '" + step + "' of job " + job + " as equal to '" + found.getString(2)
                                    + "' of " + found.getString(1) + ". Give both columns a binary, no-pad collation.");
                }
            }
        }
    }

    /**
     * Compares text exactly, except for the trailing spaces that CHAR columns add. Other values have no collation, so
     * the database's match is exact.
     */
    private static boolean isSame(Object expected, String found) {
        return !(expected instanceof String text) || text.stripTrailing().equals(found.stripTrailing());
    }

    /**
     * Runs an effect, such as an insert or enqueueing another job, once per job and step, in the caller's transaction.
     *
     * @param step the step's name, the same in every execution of the job
     * @throws FencedOutException if the claim was lost
     * @throws IllegalStateException if the connection is in auto-commit mode
     */
    public void once(Connection connection, FencingToken token, String step, Effect effect) throws SQLException {
        if (record(connection, token, step)) {
            effect.run();
            arbiter.acknowledger().renewIfBlocked(connection, token);
        }
    }

    /** As {@link #once(Connection, FencingToken, String, Effect)}. A lost claim cancels the execution. */
    public void once(Connection connection, Execution execution, String step, Effect effect) throws SQLException {
        if (record(connection, execution, step)) {
            effect.run();
            arbiter.acknowledger().renewIfBlocked(connection, execution.token());
        }
    }

    /** The action to run once. */
    @FunctionalInterface
    public interface Effect {

        /** Runs the effect on the connection whose transaction records the step. */
        void run() throws SQLException;
    }
}
