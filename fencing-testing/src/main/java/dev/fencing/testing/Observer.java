package dev.fencing.testing;

import java.math.BigInteger;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Types;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.sql.DataSource;

/** The test's own connection. It reads the committed rows, and tells how they have changed since it last looked. */
final class Observer implements AutoCloseable {

    private static final int MAX_ROWS = 10_000;
    private static final Set<Integer> BINARY = Set.of(Types.BINARY, Types.VARBINARY, Types.LONGVARBINARY, Types.BLOB);

    private final Connection connection;
    private final Dialect dialect;
    private final Scenario scenario;
    private final Table jobs;
    private final List<Table> compared;
    private final String address;
    private final Map<Table, Map<String, Map<String, String>>> seen = new HashMap<>();

    private Observer(Connection connection, Scenario scenario, Table jobs, List<Table> all) throws SQLException {
        this.connection = connection;
        this.dialect = Dialect.of(connection.getMetaData());
        this.scenario = scenario;
        this.jobs = jobs;
        this.address = addressOf(connection);
        this.compared = all.stream()
                .filter(table -> scenario.ignored().stream().noneMatch(table::isNamed))
                .toList();
        if (!compared.contains(jobs)) {
            throw new Inconclusive("The job table " + jobs.name() + " cannot be ignored.");
        } else if (jobs.key().isEmpty()) {
            throw new Inconclusive("The job table " + jobs.name() + " needs a primary key.");
        } else if (number(dialect.reserve) != 1) {
            throw new Inconclusive(
                    "Another process is running a takeover test on this database. Give each process its own database.");
        }
    }

    /** Connects to the first data source that has the job table. */
    static Observer open(List<DataSource> sources, Scenario scenario) throws SQLException {
        for (DataSource source : sources) {
            Connection connection = source.getConnection();
            Observer observer = null;
            try {
                connection.setAutoCommit(true);
                connection.setTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
                List<Table> all = Table.allIn(connection);
                Optional<Table> jobs = all.stream()
                        .filter(each -> each.isNamed(scenario.table()))
                        .findFirst();
                if (jobs.isPresent()) {
                    observer = new Observer(connection, scenario, jobs.get(), all);
                    return observer;
                }
            } finally {
                if (observer == null) {
                    connection.close();
                }
            }
        }
        throw new Inconclusive(
                sources.isEmpty()
                        ? "No DataSource is watched. Use @EnableTakeover, or give the worker the result of watch(dataSource)."
                        : "No watched database has the table " + scenario.table()
                                + ". Correct its name, or add its schema.");
    }

    Table jobs() {
        return jobs;
    }

    Dialect dialect() {
        return dialect;
    }

    int comparedTables() {
        return compared.size();
    }

    /** Whether the changes that are made through another connection can be seen here. */
    boolean sees(Connection other) throws SQLException {
        return address.equals(addressOf(other));
    }

    /**
     * MySQL counts the waits of the whole server, and its count can drift. So only a rise shows that a session waits.
     */
    long waitingSessions() throws SQLException {
        return number(dialect.countWaiting);
    }

    Set<String> jobKeys() throws SQLException {
        return rowsOf(jobs).keySet();
    }

    List<Change> changes(boolean ofAllTables) throws SQLException {
        List<Change> changes = new ArrayList<>();
        for (Table table : ofAllTables ? compared : List.of(jobs)) {
            Map<String, Map<String, String>> now = rowsOf(table);
            Map<String, Map<String, String>> old = Objects.requireNonNullElse(seen.put(table, now), now);
            Stream.concat(old.keySet().stream(), now.keySet().stream())
                    .distinct()
                    .filter(key -> !Objects.equals(old.get(key), now.get(key)))
                    .map(key -> new Change(
                            table, key, Optional.ofNullable(old.get(key)), Optional.ofNullable(now.get(key))))
                    // On MySQL, Hibernate keeps a sequence in such a table.
                    .filter(change -> !change.columns().equals(List.of("next_val")))
                    .forEach(changes::add);
        }
        return changes;
    }

    Statement statement() throws SQLException {
        Statement statement = connection.createStatement();
        statement.setQueryTimeout(
                (int) Math.min(Integer.MAX_VALUE / 1000, scenario.timeout().toSeconds() + 1));
        return statement;
    }

    void execute(String sql) throws SQLException {
        try (Statement statement = statement()) {
            statement.execute(sql);
        }
    }

    @Override
    public void close() throws SQLException {
        try (connection;
                Statement last = statement()) {
            last.execute(dialect.release);
            // H2 keeps a statement's timeout for the whole session.
            last.setQueryTimeout(0);
        }
    }

    private Map<String, Map<String, String>> rowsOf(Table table) throws SQLException {
        Map<String, Map<String, String>> rows = new LinkedHashMap<>();
        Map<String, Integer> duplicates = new HashMap<>();
        try (Statement statement = statement()) {
            statement.setMaxRows(MAX_ROWS + 1);
            try (ResultSet result = statement.executeQuery("SELECT * FROM " + table.sql())) {
                while (result.next()) {
                    Map<String, String> row = valuesOf(result);
                    String key = table.key().isEmpty()
                            ? row.toString()
                            : table.key().stream().map(row::get).collect(Collectors.joining("/"));
                    int count = duplicates.merge(key, 1, Integer::sum);
                    rows.put(count == 1 ? key : key + " #" + count, row);
                }
            }
        } catch (SQLException e) {
            throw new SQLException(
                    table.name() + " cannot be read. If the worker does not write it, add ignoring(\"" + table.name()
                            + "\"). " + e.getMessage(),
                    e);
        }
        if (rows.size() > MAX_ROWS) {
            throw new SQLException(table.name() + " has more than " + MAX_ROWS
                    + " rows, which is too many to compare. Use less data, or add ignoring(\"" + table.name() + "\").");
        }
        return rows;
    }

    private static Map<String, String> valuesOf(ResultSet result) throws SQLException {
        ResultSetMetaData columns = result.getMetaData();
        Map<String, String> row = new LinkedHashMap<>();
        for (int i = 1; i <= columns.getColumnCount(); i++) {
            // As text, different bytes can look the same.
            String value = BINARY.contains(columns.getColumnType(i))
                    ? Optional.ofNullable(result.getBytes(i))
                            .map(HexFormat.of()::formatHex)
                            .orElse(null)
                    : result.getString(i);
            if (value != null) {
                row.put(columns.getColumnName(i), value);
            }
        }
        return row;
    }

    private long number(String query) throws SQLException {
        try (Statement statement = statement();
                ResultSet result = statement.executeQuery(query)) {
            return result.next()
                    ? new BigInteger(result.getString(result.getMetaData().getColumnCount())).longValue()
                    : 0;
        }
    }

    private static String addressOf(Connection connection) throws SQLException {
        return connection.getMetaData().getURL().replaceFirst("[?;].*", "");
    }
}
