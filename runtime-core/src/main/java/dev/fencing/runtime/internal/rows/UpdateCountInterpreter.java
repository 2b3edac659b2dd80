package dev.fencing.runtime.internal.rows;

import dev.fencing.runtime.FencingToken;
import dev.fencing.runtime.WriteOutcome;
import dev.fencing.runtime.internal.jdbc.Dialect;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.OptionalLong;

/**
 * Executes a fenced write and converts its update count to an outcome. The expected count needs no further statement. A
 * count of 0 needs one locking read, which distinguishes a fenced-out row from a missing one.
 */
public final class UpdateCountInterpreter {

    /** The SQLSTATE with which guards refuse a write; see docs/guards.md. */
    private static final String REFUSED_BY_GUARD = "45FEN";

    private final Connection connection;
    private final Dialect dialect;
    private final Write statement;
    private final Bindings bindings;
    private final long expected;

    /** Creates an interpreter for one execution of a statement, whose update count should be {@code expected}. */
    public UpdateCountInterpreter(
            Connection connection, Dialect dialect, Write statement, Bindings bindings, long expected) {
        this.connection = connection;
        this.dialect = dialect;
        this.statement = statement;
        this.bindings = bindings;
        this.expected = expected;
    }

    /** Executes the write and returns its outcome. */
    public WriteOutcome run() throws SQLException {
        if (hasAmbiguousCount(statement, dialect)) {
            return runWithAmbiguousCount();
        }
        return interpret(update(statement.sql()));
    }

    /** Whether the update count cannot show if the write was applied. */
    public static boolean hasAmbiguousCount(Write statement, Dialect dialect) {
        return statement.kind() == Write.Kind.UPSERT && dialect.upsertCountsUnchangedRows();
    }

    /**
     * Runs an upsert on MySQL or MariaDB, whose update count does not show whether it was applied. The upsert counts as
     * applied if the row has the token's epoch afterwards. An earlier write of the same claim would look the same, so
     * the row is also read beforehand.
     *
     * <p>That first read needs no lock, since only this claim can have stored its epoch, and locking a missing row
     * would block other inserts. If it shows a newer epoch, the upsert still runs, because that epoch may yet be rolled
     * back.
     */
    private WriteOutcome runWithAmbiguousCount() throws SQLException {
        TargetRows row = statement.rows().get(0);
        StoredEpochs before = StoredEpochs.readUnlocked(connection, dialect, row, bindings);
        if (before.own() > 0 && before.refusing() > 0) {
            return fencedOut(row, before);
        }
        try {
            long unused = update(statement.sql());
        } catch (SQLException refused) {
            return interpretGuardError(row, refused);
        }
        return checkStoredEpoch();
    }

    /**
     * Converts a guard's error to a fenced-out result if the row rejects the token's epoch. MySQL, unlike MariaDB,
     * fires triggers for an upsert that leaves the row unchanged, so a guard raises an error for a write that the epoch
     * predicate has already rejected.
     */
    private WriteOutcome interpretGuardError(TargetRows row, SQLException refused) throws SQLException {
        if (REFUSED_BY_GUARD.equals(refused.getSQLState())) {
            StoredEpochs stored = read(row);
            if (stored.refusing() > 0) {
                return fencedOut(row, stored);
            }
        }
        throw refused;
    }

    /** Returns the outcome for an update count. */
    public WriteOutcome interpret(long count) throws SQLException {
        return count > 0 ? counted(count) : interpretZero();
    }

    private WriteOutcome counted(long count) throws SQLException {
        boolean anyCount = statement.kind() == Write.Kind.INSERT;
        return anyCount || count == expected ? applied(count) : partial(count);
    }

    /**
     * Returns the outcome for an unexpected update count, after which the caller must roll back. The rows are read to
     * find out whether a newer claim has written any of them.
     */
    private WriteOutcome partial(long count) throws SQLException {
        TargetRows target = statement.rows().get(0);
        long newest = read(target).newest();
        OptionalLong newer = newest > token().epoch() ? OptionalLong.of(newest) : OptionalLong.empty();
        return new WriteOutcome.Partial(token(), bindings.describe(target), count, expected, newer);
    }

    /** Returns the outcome of an upsert, which was applied if and only if the row now has the token's epoch. */
    private WriteOutcome checkStoredEpoch() throws SQLException {
        TargetRows row = statement.rows().get(0);
        StoredEpochs stored = read(row);
        if (stored.own() > 0) {
            return applied(1);
        }
        if (stored.refusing() > 0) {
            return fencedOut(row, stored);
        }
        WriteOutcome byJobRow = checkJobRow(row);
        if (stored.rows() > 0 && byJobRow instanceof WriteOutcome.MissingRow) {
            throw discarded(row, stored);
        }
        return byJobRow;
    }

    private WriteOutcome interpretZero() throws SQLException {
        TargetRows target = statement.rows().get(0);
        StoredEpochs stored = read(target);
        if (stored.refusing() > 0) {
            return fencedOut(target, stored);
        }
        if (statement.kind() == Write.Kind.INSERT) {
            // For an insert, the target is the job's row, and only the token's own epoch there means success. An older
            // one, as after a restore from a backup, is fenced out too.
            WriteOutcome refused = stored.rows() > 0 ? fencedOut(target, stored) : missing(target);
            return stored.own() > 0 ? applied(0) : refused;
        }
        WriteOutcome byJobRow = checkJobRow(target);
        return stored.rows() > 0 && byJobRow instanceof WriteOutcome.MissingRow
                ? retryWritableRow(target, stored)
                : byJobRow;
    }

    /**
     * For an upsert that also checks its claim, returns fenced out if the job's row has a newer epoch. In every other
     * case, returns that the target row is missing.
     */
    private WriteOutcome checkJobRow(TargetRows target) throws SQLException {
        if (statement.rows().size() < 2) {
            return missing(target);
        }
        TargetRows arbiter = statement.rows().get(1);
        StoredEpochs stored = read(arbiter);
        return stored.refusing() > 0 ? fencedOut(arbiter, stored) : missing(target);
    }

    /**
     * Handles a count of 0 for a row that exists and accepts the token's epoch. The row may have been inserted after
     * the write, so the write is repeated now that the row is locked. If the count is still 0, either the driver does
     * not count unchanged rows, or a trigger or another condition prevents the write.
     */
    private WriteOutcome retryWritableRow(TargetRows target, StoredEpochs stored) throws SQLException {
        long count = update(statement.sql());
        if (count > 0) {
            return counted(count);
        }
        boolean mayBeUnchanged = dialect.mayCountChangedRows() && stored.own() == stored.rows();
        if (mayBeUnchanged && update(target.rewriteOwnEpoch()) == 0) {
            return applied(stored.rows());
        }
        throw discarded(target, stored);
    }

    private long update(NamedSql sql) throws SQLException {
        try (PreparedStatement prepared = connection.prepareStatement(sql.text())) {
            bindings.bind(prepared, sql, dialect);
            return prepared.executeUpdate();
        }
    }

    private StoredEpochs read(TargetRows target) throws SQLException {
        return StoredEpochs.lock(connection, dialect, target, bindings);
    }

    private WriteOutcome applied(long rows) {
        return new WriteOutcome.Applied(token(), rows);
    }

    private WriteOutcome fencedOut(TargetRows target, StoredEpochs stored) {
        return new WriteOutcome.FencedOut(token(), bindings.describe(target), stored.newest());
    }

    private WriteOutcome missing(TargetRows target) {
        return new WriteOutcome.MissingRow(token(), bindings.describe(target));
    }

    private IllegalStateException discarded(TargetRows target, StoredEpochs stored) {
        return new IllegalStateException(bindings.describe(target) + " exists at epoch " + stored.newest() + ", but "
                + token() + " wrote nothing. Check for a trigger or rule that discards the write, a NULL epoch, or a"
                + " condition of the statement that is missing from .where(…).");
    }

    private FencingToken token() {
        return bindings.token();
    }
}
