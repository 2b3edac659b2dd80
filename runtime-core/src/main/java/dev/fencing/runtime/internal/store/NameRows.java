package dev.fencing.runtime.internal.store;

import dev.fencing.runtime.JobId;
import dev.fencing.runtime.internal.jdbc.Dialect;
import dev.fencing.runtime.internal.jdbc.Jdbc;
import dev.fencing.runtime.internal.jdbc.JobSchema;
import dev.fencing.runtime.internal.jdbc.TableHome;
import dev.fencing.runtime.internal.store.LeaseRow.State;
import dev.fencing.runtime.internal.store.StoredLease.Columns;
import dev.fencing.runtime.internal.store.StoredLease.Status;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Calendar;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TimeZone;
import org.jspecify.annotations.Nullable;

/** Reads the rows of a lease table without a lock, and changes their worker column. */
public final class NameRows {

    /** The prefix of the rows that the runtime keeps for itself. It sorts before the names that people choose. */
    public static final String RESERVED = "!fencing:";

    static final String PAUSE = "pause";

    private static final int SCAN_SECONDS = 300;

    /** COALESCE gives the times the type of the clock, so that they can be compared even if a column has no zone. */
    private static final String READ = """
            SELECT {status}, {id}, {epoch}, {worker}, COALESCE({run_at}, {now}), COALESCE({lease}, {now}), {now}, {lease}
              FROM {jobs} WHERE {id} IN ({names})
            """;

    private static final String EXPIRED = """
            SELECT {id}, {worker} FROM {jobs} WHERE {status} = {claimed} AND {lease} < {now}
             ORDER BY {lease} DESC LIMIT {limit}
            """;

    private static final String SET_WORKER = """
            UPDATE {jobs} SET {worker} = ?
             WHERE {id} = ? AND {epoch} = ? AND COALESCE({worker}, '') LIKE ? AND COALESCE({worker}, '') <> ?
            """;

    /** How many characters fit into the columns for the name and the worker. */
    public record Widths(int name, int worker) {}

    private final Dialect dialect;
    private final JobSchema jobs;

    public NameRows(Dialect dialect, JobSchema jobs) {
        this.dialect = dialect;
        this.jobs = jobs;
    }

    public ClaimMark mark(JobId name, long epoch) {
        return new ClaimMark(jobs, name, epoch);
    }

    /** Returns where this connection finds the table, and throws if it finds none. */
    public TableHome home(Connection connection) throws SQLException {
        Jdbc.execute(connection, jobs.sql("SELECT 1 FROM {jobs} WHERE 1 = 0"));
        return TableHome.of(connection, dialect, jobs);
    }

    /** The database may match the name without regard to case, so the row's own id is ignored. */
    public LeaseRow read(Connection connection, JobId name) throws SQLException {
        return select(connection, List.of(name)).values().stream().findFirst().orElse(LeaseRow.NONE);
    }

    /** Returns an entry for each name, of which there must be at least one. */
    public Map<JobId, LeaseRow> read(Connection connection, Collection<JobId> names) throws SQLException {
        Map<JobId, LeaseRow> rows = select(connection, names);
        names.forEach(name -> rows.putIfAbsent(name, LeaseRow.NONE));
        return rows;
    }

    /** Returns the workers of the names whose leases have expired most recently. */
    public Map<JobId, WorkerColumn> expired(Connection connection, int limit) throws SQLException {
        Map<JobId, WorkerColumn> found = new LinkedHashMap<>();
        try (PreparedStatement statement = connection.prepareStatement(dialect.withClock(jobs.sql(EXPIRED, limit)));
                ResultSet rows = statement.executeQuery()) {
            while (rows.next()) {
                found.put(JobId.of(rows.getString(1)), worker(rows.getString(2)));
            }
        }
        return found;
    }

    /** Returns the next names in the order of the primary key. */
    public List<String> names(Connection connection, String after, int limit) throws SQLException {
        return ids(connection, "{id} > ? AND {id} NOT LIKE '" + RESERVED + "%' ORDER BY {id}", limit, after);
    }

    /** Returns names that are not done. The order lets the query use the table's index on the status. */
    public List<String> openNames(Connection connection, int limit) throws SQLException {
        List<String> names = new ArrayList<>();
        for (String status : List.of("{claimed}", "{pending}", "{failed}")) {
            names.addAll(ids(
                    connection,
                    "{status} = " + status + " AND {id} NOT LIKE '" + RESERVED + "%' ORDER BY {lease}",
                    limit));
        }
        return names;
    }

    private List<String> ids(Connection connection, String condition, int limit, Object... parameters)
            throws SQLException {
        String sql = jobs.sql("SELECT {id}, {epoch} FROM {jobs} WHERE " + condition + " LIMIT {limit}", limit);
        return ClaimedJob.query(connection, dialect.withClock(sql), parameters).stream()
                .map(row -> row.job().toString())
                .toList();
    }

    /**
     * Replaces the worker column, and returns whether that has changed it. The row must still have this epoch and the
     * new column's ticket, so that a claim which has been lost meanwhile does not come back.
     */
    public boolean setWorker(Connection connection, JobId name, long epoch, String worker, int seconds)
            throws SQLException {
        String ticket = WorkerColumn.parse(worker).ticket().map(Ticket::text).orElse("");
        return Jdbc.updateWithin(
                        connection,
                        seconds,
                        jobs.sql(SET_WORKER),
                        worker,
                        name.value(),
                        epoch,
                        "%" + ticket + "%",
                        worker)
                == 1;
    }

    public boolean exists(Connection connection, JobId name) throws SQLException {
        return Jdbc.exists(connection, jobs.sql("SELECT 1 FROM {jobs} WHERE {id} = ?"), name.value());
    }

    /** Reads the whole table, because no index has the epochs. */
    public long greatestEpoch(Connection connection) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(jobs.sql("SELECT MAX({epoch}) FROM {jobs}"));
                ResultSet greatest = Jdbc.queryWithin(statement, SCAN_SECONDS)) {
            return greatest.next() ? greatest.getLong(1) : 0;
        }
    }

    public Widths widths(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet none = statement.executeQuery(jobs.sql("SELECT {id}, {worker} FROM {jobs} WHERE 1 = 0"))) {
            return new Widths(width(none, 1), width(none, 2));
        }
    }

    private static int width(ResultSet rows, int column) throws SQLException {
        int length = rows.getMetaData().getPrecision(column);
        return length > 0 ? length : Integer.MAX_VALUE;
    }

    /** Returns the id of the reserved row that holds one fact about a name. */
    JobId reserved(String fact, JobId name) {
        return JobId.of(RESERVED + fact + ":" + HexFormat.of().toHexDigits(new ClaimMark(jobs, name, 0).key(fact)));
    }

    Optional<StoredLease> stored(Connection connection, JobId name) throws SQLException {
        return stored(connection, List.of(name)).values().stream().findFirst();
    }

    private Map<JobId, StoredLease> stored(Connection connection, Collection<JobId> names) throws SQLException {
        Map<JobId, StoredLease> found = query(connection, names);
        List<JobId> pauses = found.entrySet().stream()
                .filter(row -> row.getValue().hasPause())
                .map(row -> reserved(PAUSE, row.getKey()))
                .toList();
        if (!pauses.isEmpty()) {
            Map<JobId, StoredLease> kept = query(connection, pauses);
            found.replaceAll((name, row) -> row.with(
                    Optional.ofNullable(kept.get(reserved(PAUSE, name))).map(StoredLease::own)));
        }
        return found;
    }

    private Map<JobId, LeaseRow> select(Connection connection, Collection<JobId> names) throws SQLException {
        Map<JobId, LeaseRow> found = new HashMap<>();
        for (Map.Entry<JobId, StoredLease> entry : stored(connection, names).entrySet()) {
            LeaseRow row = entry.getValue().decode();
            boolean isRenewedAside = row.state() == State.EXPIRED
                    && new SideRenewals(dialect).isValid(connection, new ClaimMark(jobs, entry.getKey(), row.epoch()));
            found.put(entry.getKey(), isRenewedAside ? row.held() : row);
        }
        return found;
    }

    private Map<JobId, StoredLease> query(Connection connection, Collection<JobId> names) throws SQLException {
        Map<JobId, StoredLease> found = new HashMap<>();
        String sql = READ.replace("{names}", String.join(", ", Collections.nCopies(names.size(), "?")));
        try (PreparedStatement statement = connection.prepareStatement(dialect.withClock(jobs.sql(sql)))) {
            Jdbc.bind(statement, names.stream().map(JobId::value).toArray());
            try (ResultSet row = statement.executeQuery()) {
                while (row.next()) {
                    Columns own = new Columns(
                            status(row.getString(1)),
                            Objects.requireNonNullElse(row.getString(4), ""),
                            time(row, 5),
                            row.getString(8) == null ? Optional.empty() : Optional.of(time(row, 6)));
                    found.put(
                            JobId.of(row.getString(2)),
                            new StoredLease(own, Optional.empty(), row.getLong(3), time(row, 7)));
                }
            }
        }
        return found;
    }

    private Status status(String text) {
        if (jobs.isEnded(text)) {
            return jobs.isDone(text) ? Status.DONE : Status.FAILED;
        }
        return text.equals(jobs.claimedStatus()) ? Status.CLAIMED : Status.PENDING;
    }

    /** Only differences are used. In a zone with summer time, a driver would distort them. */
    private static Instant time(ResultSet row, int column) throws SQLException {
        Calendar utc = Calendar.getInstance(TimeZone.getTimeZone("UTC"), Locale.ROOT);
        return row.getTimestamp(column, utc).toInstant();
    }

    private static WorkerColumn worker(@Nullable String text) {
        return WorkerColumn.parse(Objects.requireNonNullElse(text, ""));
    }
}
