package dev.fencing.runtime;

import dev.fencing.runtime.internal.jdbc.Dialect;
import dev.fencing.runtime.internal.jdbc.Failures;
import dev.fencing.runtime.internal.jdbc.Jdbc;
import dev.fencing.runtime.internal.jdbc.JobSchema;
import dev.fencing.runtime.internal.jdbc.OwnWork;
import dev.fencing.runtime.internal.rows.Writers;
import dev.fencing.runtime.internal.startup.CounterLag;
import dev.fencing.runtime.internal.startup.CounterLag.Epochs;
import dev.fencing.runtime.internal.startup.ServerCheck;
import dev.fencing.runtime.internal.startup.StartupProblem;
import dev.fencing.runtime.internal.startup.StorageEngines;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import javax.sql.DataSource;

/**
 * Detects configuration that silently breaks fencing: nullable epoch columns, unreliable update counts, triggers that
 * discard writes, engines without transactions, collations that merge keys, unordered counters and non-durable commits.
 * Run it at startup. It tests the driver's update counts on a temporary table, if the user may create one.
 *
 * <p>It warns if the job table has no index on {@code lease_expires_at}, because paused workers are then found more
 * slowly. It also warns if the shared counter is below the epochs in a sample of the rows.
 */
public final class StartupCheck {

    private static final Logger LOGGER = System.getLogger(StartupCheck.class.getName());

    /** The rows that are read of each table. If a counter has been lost, nearly any written row shows it. */
    private static final String SAMPLE = "LIMIT 10000";

    private static final int SAMPLE_TIMEOUT_SECONDS = 5;

    private StartupCheck() {}

    /**
     * Checks an application's tables and connections.
     *
     * @param writes the data source that the application writes with
     * @param jobs the job table
     * @param fenced the tables with an epoch column; their conditions are ignored
     * @return the problems found
     * @throws SQLException if the database is unreachable
     * @throws UnsupportedDatabaseException if the database is not supported
     */
    @CheckReturnValue
    public static List<StartupFinding> run(DataSource writes, JobTable jobs, List<FencedRows> fenced)
            throws SQLException {
        List<StartupFinding> findings = new ArrayList<>(
                OwnWork.inOwnStatement(writes, connection -> ServerCheck.run(connection, Dialect.of(connection))));
        // Another engine may fail on the queries of the other checks, and that error would hide this finding.
        if (findings.stream().anyMatch(StartupProblem.UntestedEngine.class::isInstance)) {
            return List.copyOf(findings);
        }
        findings.addAll(OwnWork.inOwnStatement(writes, connection -> checkTables(connection, jobs.schema(), fenced)));
        // The test of update counts creates and uses a temporary table. It needs a single transaction, because
        // PgBouncer may run a second transaction in another session.
        findings.addAll(OwnWork.inOwnTransaction(
                writes, connection -> checkUpdateCounts(connection, Dialect.of(connection), !fenced.isEmpty())));
        findings.addAll(
                OwnWork.inOwnStatement(writes, connection -> forgetfulCommits(connection, Dialect.of(connection))));
        return List.copyOf(findings);
    }

    private static List<StartupFinding> checkTables(Connection connection, JobSchema jobs, List<FencedRows> fenced)
            throws SQLException {
        Dialect dialect = Dialect.of(connection);
        List<StartupFinding> findings = new ArrayList<>(jobs(connection, dialect, jobs));
        Optional<String> counter = jobs.sharedCounter();
        if (counter.isPresent()) {
            findings.addAll(counter(connection, dialect, counter.get()));
        }
        for (FencedRows rows : fenced) {
            findings.addAll(fenced(connection, dialect, rows));
        }
        if (counter.isPresent() && findings.stream().noneMatch(StartupProblem.MissingTable.class::isInstance)) {
            warnIfBehind(connection, counter.get(), jobs, fenced);
        }
        Optional<String> engines = dialect.nonTransactionalTables();
        if (engines.isPresent()) {
            List<String> listed = new ArrayList<>(List.of(jobs.name()));
            counter.ifPresent(listed::add);
            fenced.forEach(rows -> listed.add(rows.table()));
            findings.addAll(StorageEngines.check(connection, engines.get(), listed));
        }
        return findings;
    }

    private static List<StartupFinding> jobs(Connection connection, Dialect dialect, JobSchema jobs)
            throws SQLException {
        Optional<StartupFinding> missing = checkTable(connection, jobs.name());
        if (missing.isPresent()) {
            return List.of(missing.get());
        }
        List<StartupFinding> findings = new ArrayList<>();
        for (String column : jobs.columns()) {
            boolean isEpoch = column.equals(jobs.epochColumn());
            checkColumn(connection, jobs.name(), column, isEpoch).ifPresent(findings::add);
        }
        if (findings.isEmpty()) {
            findings.addAll(checkKeys(connection, dialect, jobs));
            dialect.missingLeaseIndex(connection, jobs)
                    .ifPresent(ddl -> LOGGER.log(
                            Level.WARNING,
                            jobs + " has no index on " + jobs.leaseColumn()
                                    + ". The search for paused workers reads the whole table, and finds them later as it grows."
                                    + " For the lease table, the next migration that Fencing generates has the index. Otherwise run: "
                                    + ddl));
        }
        findings.addAll(checkTriggers(connection, dialect, jobs.name()));
        return findings;
    }

    private static List<StartupFinding> fenced(Connection connection, Dialect dialect, FencedRows rows)
            throws SQLException {
        Optional<StartupFinding> missing = checkTable(connection, rows.table());
        if (missing.isPresent()) {
            return List.of(missing.get());
        }
        List<StartupFinding> findings = new ArrayList<>();
        checkColumn(connection, rows.table(), rows.epochColumn(), true).ifPresent(findings::add);
        findings.addAll(checkTriggers(connection, dialect, rows.table()));
        return findings;
    }

    private static Optional<StartupFinding> checkTable(Connection connection, String table) {
        try {
            Jdbc.execute(connection, "SELECT 1 FROM " + table + " WHERE 1 = 0");
            return Optional.empty();
        } catch (SQLException e) {
            String reason = String.valueOf(e.getMessage());
            return Optional.of(
                    Failures.isDenied(e)
                            ? new StartupProblem.MissingPrivilege(table, "SELECT", reason)
                            : new StartupProblem.MissingTable(table, reason));
        }
    }

    private static Optional<StartupFinding> checkColumn(
            Connection connection, String table, String column, boolean isEpoch) {
        String sql = "SELECT " + column + " FROM " + table + " WHERE 1 = 0";
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(sql)) {
            boolean nullable = rows.getMetaData().isNullable(1) == ResultSetMetaData.columnNullable;
            return isEpoch && nullable
                    ? Optional.of(new StartupProblem.NullableEpoch(table, column))
                    : Optional.empty();
        } catch (SQLException e) {
            return Optional.of(new StartupProblem.MissingColumn(table, column, String.valueOf(e.getMessage())));
        }
    }

    private static List<StartupFinding> checkTriggers(Connection connection, Dialect dialect, String table)
            throws SQLException {
        return findingsOf(
                connection,
                dialect.swallowingTriggers(),
                List.of(table),
                row -> new StartupProblem.SwallowingTrigger(table, row.getString(1)));
    }

    private static List<StartupFinding> checkKeys(Connection connection, Dialect dialect, JobSchema jobs)
            throws SQLException {
        return findingsOf(
                connection,
                Optional.of(dialect.mergingCollation()),
                List.of(jobs.name(), jobs.idColumn()),
                row -> new StartupProblem.MergingKeys(jobs.name(), jobs.idColumn(), row.getString(1)));
    }

    private static List<StartupFinding> counter(Connection connection, Dialect dialect, String counter)
            throws SQLException {
        Optional<StartupFinding> missing = checkTable(connection, counter)
                .or(() -> checkColumn(connection, counter, dialect.counterColumn(), false));
        return missing.isPresent()
                ? List.of(missing.get())
                : findingsOf(
                        connection,
                        dialect.unorderedCounter(),
                        List.of(counter),
                        row -> new StartupProblem.UnorderedCounter(counter, row.getString(1)));
    }

    /** This is no finding, which would stop an application whose other work is healthy. */
    private static void warnIfBehind(Connection connection, String counter, JobSchema jobs, List<FencedRows> fenced) {
        List<Epochs> samples = new ArrayList<>();
        for (FencedRows rows : fenced) {
            if (!(rows.target().writers() instanceof Writers.Sharing other)
                    || other.counterName().equals(counter)) {
                samples.add(new Epochs(rows.table(), rows.epochColumn(), SAMPLE));
            }
        }
        // The newest jobs show a small lag, but in a long queue none of them has been claimed yet.
        samples.add(new Epochs(jobs.name(), jobs.epochColumn(), "ORDER BY " + jobs.idColumn() + " DESC " + SAMPLE));
        samples.add(new Epochs(jobs.name(), jobs.epochColumn(), SAMPLE));
        try {
            CounterLag.find(connection, counter, samples, SAMPLE_TIMEOUT_SECONDS)
                    .ifPresent(lag -> LOGGER.log(Level.WARNING, lag.problem() + " " + lag.remedy()));
        } catch (SQLException e) {
            LOGGER.log(Level.INFO, counter + " was not compared with the stored epochs: " + e.getMessage());
        }
    }

    private static List<StartupFinding> forgetfulCommits(Connection connection, Dialect dialect) throws SQLException {
        return findingsOf(
                connection,
                dialect.forgetfulCommits(),
                List.of(),
                row -> new StartupProblem.ForgetfulCommits(row.getString(1), row.getString(2)));
    }

    /** Creates a finding for each row of a query, if the dialect has that query. */
    private static List<StartupFinding> findingsOf(
            Connection connection, Optional<String> query, List<String> parameters, FindingMapper finding)
            throws SQLException {
        List<StartupFinding> findings = new ArrayList<>();
        if (query.isPresent()) {
            try (PreparedStatement statement = connection.prepareStatement(query.get())) {
                Jdbc.bind(statement, parameters.toArray());
                try (ResultSet rows = statement.executeQuery()) {
                    while (rows.next()) {
                        findings.add(finding.read(rows));
                    }
                }
            }
        }
        return findings;
    }

    private interface FindingMapper {
        StartupFinding read(ResultSet row) throws SQLException;
    }

    /**
     * Tests on a temporary table whether the driver counts matched rows and reports the counts of a batch. The counts
     * of batched inserts matter only if the application has tables with an epoch column.
     */
    private static List<StartupFinding> checkUpdateCounts(
            Connection connection, Dialect dialect, boolean hasEpochTables) throws SQLException {
        try {
            Jdbc.execute(connection, dialect.createTemporaryTable());
        } catch (SQLException refused) {
            // The test is safe to skip: at run time, a fenced write that counts 0 reads its row to find out why, and a
            // batch without counts throws.
            LOGGER.log(
                    Level.INFO,
                    "The driver's update counts were not tested, because no temporary table could be created: "
                            + refused.getMessage());
            connection.rollback();
            return List.of();
        }
        List<StartupFinding> findings = new ArrayList<>();
        Jdbc.Cleanup drop = () -> Jdbc.execute(connection, "DROP TABLE fencing_probe");
        try (drop) {
            int[] inserted = batch(connection, "INSERT INTO fencing_probe (n, id) VALUES (?, ?)");
            int[] updated = batch(connection, "UPDATE fencing_probe SET n = ? WHERE id = ?");
            if (Jdbc.update(connection, "UPDATE fencing_probe SET n = 7 WHERE id = 1") == 0) {
                findings.add(new StartupProblem.ChangedRowsCounted());
            }
            if ((hasEpochTables && Arrays.stream(inserted).anyMatch(count -> count < 0))
                    || Arrays.stream(updated).anyMatch(count -> count < 0)) {
                findings.add(new StartupProblem.UnreportedBatchCounts());
            }
        }
        return findings;
    }

    private static int[] batch(Connection connection, String sql) throws SQLException {
        try (PreparedStatement batch = connection.prepareStatement(sql)) {
            for (int id = 1; id <= 3; id++) {
                batch.setInt(1, 7);
                batch.setInt(2, id);
                batch.addBatch();
            }
            return batch.executeBatch();
        }
    }
}
