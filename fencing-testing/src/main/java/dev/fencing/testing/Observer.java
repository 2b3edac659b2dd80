package dev.fencing.testing;

import java.math.BigInteger;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** Reads the committed rows, and tells how they have changed since it last looked. */
final class Observer implements AutoCloseable {

    private static final int MAX_ROWS = 10_000;

    private final Database database;
    private final Catalog catalog;
    private final Scenario scenario;
    private final Table jobs;
    private final String address;
    private final Map<Table, Rows> original = new LinkedHashMap<>();
    private final Map<Table, Rows> seen = new LinkedHashMap<>();
    private final Map<Table, List<String>> checksums = new LinkedHashMap<>();

    private Observer(Database database, Catalog catalog, Scenario scenario, Table jobs) throws SQLException {
        this.database = database;
        this.catalog = catalog;
        this.scenario = scenario;
        this.jobs = jobs;
        this.address = addressOf(database.connection());
        if (scenario.ignores(jobs) || scenario.hasEpochPredicate(jobs)) {
            throw new Inconclusive(
                    "The job table " + jobs.name() + " cannot be ignored, or named in epochPredicate(…).");
        } else if (jobs.key().isEmpty()) {
            throw new Inconclusive("The job table " + jobs.name() + " needs a primary key.");
        }
        readTablesFrom(0);
        if (!database.texts(database.dialect().reserve).contains("1")) {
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
                Optional<Dialect> dialect = Dialect.of(connection.getMetaData());
                if (dialect.isEmpty()) {
                    continue;
                }
                connection.setAutoCommit(true);
                connection.setTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
                Database database = new Database(connection, dialect.get(), scenario.timeout());
                Catalog catalog = new Catalog(database);
                for (Table table : catalog.tables()) {
                    if (table.isNamed(scenario.table())) {
                        observer = new Observer(database, catalog, scenario, table);
                        return observer;
                    }
                }
            } finally {
                if (observer == null) {
                    giveBack(connection);
                }
            }
        }
        throw new Inconclusive(
                sources.isEmpty()
                        ? "No DataSource is watched. Use @EnableTakeover, or give the worker the result of watch(dataSource)."
                        : "No watched database has the table " + scenario.table()
                                + ". Correct its name, or add its schema. Only H2, PostgreSQL, MySQL and MariaDB are supported.");
    }

    Table jobs() {
        return jobs;
    }

    Database database() {
        return database;
    }

    Catalog catalog() {
        return catalog;
    }

    /** Names the ignored or the compared tables that are not as they were before the test, whatever their size. */
    String changedTables(boolean areIgnored) {
        return checksums.keySet().stream()
                .filter(each -> scenario.ignores(each) == areIgnored)
                .filter(each -> !checksumOf(each).equals(checksums.get(each)))
                .map(Table::name)
                .collect(Collectors.joining(", "));
    }

    /** Returns the rows from before the test. It has the ignored tables too, unless they cannot be read. */
    Map<Table, Rows> original() {
        return original;
    }

    /** Returns the rows of the compared tables at the last look. */
    Map<Table, Rows> seen() {
        return seen;
    }

    Map<String, Map<String, String>> jobRows() {
        return Objects.requireNonNull(seen.get(jobs)).byKey();
    }

    /** Whether the changes that are made through another connection can be seen here. */
    boolean sees(Connection other) throws SQLException {
        return address.equals(addressOf(other));
    }

    /** Begins to compare the tables of other schemas that a statement is about to write. */
    void expect(Step step, @Nullable String currentSchema) throws SQLException {
        int known = catalog.tables().size();
        catalog.addTablesOf(step.sql(), currentSchema);
        readTablesFrom(known);
    }

    /** Returns the table that a statement names first, which is usually the one that it writes. */
    Optional<Table> targetOf(Step step) {
        return catalog.tables().stream()
                .filter(step::names)
                .min(Comparator.comparingInt(each -> Step.indexOf(each.simpleName(), step.sql())));
    }

    /** Another connection can commit while these statements run. Returns false if only that explains a change. */
    boolean mayComeFrom(List<Step> steps, Change change, List<Change> all) {
        // An update of a key looks like a delete and an insert.
        boolean mayBeNewKey = !change.table().equals(jobs)
                && steps.stream().anyMatch(each -> !each.isSelect() && Step.indexOf("UPDATE", each.sql()) >= 0)
                && all.stream()
                        .anyMatch(each -> each.after().isEmpty() && each.table().equals(change.table()));
        if (catalog.hasStoredCode()) {
            return true;
        } else if (change.before().isEmpty() && !change.table().key().isEmpty() && !mayBeNewKey) {
            return steps.stream().anyMatch(each -> each.names(change.table()) && each.mayInsert());
        }
        boolean mayCascade = catalog.tables().stream()
                .flatMap(each -> each.references().stream())
                .anyMatch(each -> each.table().equals(change.table().sql()));
        return steps.stream().anyMatch(each -> each.names(change.table()) || (mayCascade && !each.isSelect()));
    }

    /**
     * MySQL counts the waits of the whole server, and its count can drift. So only a rise shows that a session waits.
     */
    long waitingSessions() throws SQLException {
        List<String> count = database.texts(database.dialect().countWaiting);
        return count.isEmpty() ? 0 : new BigInteger(count.get(0)).longValue();
    }

    List<Change> changes(boolean ofAllTables) throws SQLException {
        // An open TRUNCATE keeps the test from reading its table, and everyone else from changing it.
        List<String> locked = ofAllTables && database.dialect() == Dialect.POSTGRESQL
                ? database.texts(Dialect.LOCKED_TABLES)
                : List.of();
        List<Change> changes = new ArrayList<>();
        for (Map.Entry<Table, Rows> each : seen.entrySet()) {
            Table table = each.getKey();
            if ((ofAllTables || table.equals(jobs)) && locked.stream().noneMatch(table::isNamed)) {
                Rows now = rowsOf(table);
                changes.addAll(each.setValue(now).changesTo(now));
            }
        }
        return changes;
    }

    Rows rowsOf(Table table) throws SQLException {
        List<Map<String, String>> all;
        try {
            all = database.query(
                    "SELECT " + table.columns().stream().map(Column::asText).collect(Collectors.joining(", "))
                            + " FROM " + table.sql() + database.dialect().firstRows(MAX_ROWS + 1),
                    row -> valuesOf(table, row));
        } catch (SQLException e) {
            throw new SQLException(
                    table.name() + " cannot be read. If the worker does not write it, add ignoring(\"" + table.name()
                            + "\"). " + e.getMessage(),
                    e);
        }
        if (all.size() > MAX_ROWS) {
            throw new SQLException(table.name() + " has more than " + MAX_ROWS
                    + " rows, which is too many to compare. Use less data. Only if the worker does not write it, add ignoring(\""
                    + table.name() + "\"), because an ignored table is neither checked nor restored.");
        }
        Map<String, Map<String, String>> rows = new LinkedHashMap<>();
        Map<String, Integer> duplicates = new HashMap<>();
        for (Map<String, String> row : all) {
            // Without the escapes, the keys (a/b, c) and (a, b/c) would be the same.
            String key = table.key().isEmpty()
                    ? row.toString()
                    : table.key().stream()
                            .map(each -> row.getOrDefault(each, "")
                                    .replace("\\", "\\\\")
                                    .replace("/", "\\/"))
                            .collect(Collectors.joining("/"));
            int count = duplicates.merge(key, 1, Integer::sum);
            rows.put(count == 1 ? key : key + " #" + count, row);
        }
        return new Rows(table, rows);
    }

    @Override
    public void close() throws SQLException {
        try {
            database.execute(database.dialect().release);
        } finally {
            giveBack(database.connection());
        }
    }

    private static void giveBack(Connection connection) throws SQLException {
        try (connection;
                Statement last = connection.createStatement()) {
            // H2 keeps a statement's timeout for the whole session.
            last.setQueryTimeout(0);
        }
    }

    private void readTablesFrom(int first) throws SQLException {
        for (Table table : catalog.tables().subList(first, catalog.tables().size())) {
            // A partition is read through its whole table.
            if (!table.equals(jobs) && !catalog.whole(table.sql()).equals(table.sql())) {
                continue;
            }
            checksums.put(table, checksumOf(table));
            try {
                Rows rows = rowsOf(table);
                original.put(table, rows);
                if (!scenario.ignores(table)) {
                    seen.put(table, rows);
                }
            } catch (SQLException unreadable) {
                if (!scenario.ignores(table)) {
                    throw unreadable;
                }
            }
        }
    }

    private List<String> checksumOf(Table table) {
        String values = table.columns().stream()
                .map(each -> each.name().equals("next_val") ? "0" : each.asText())
                .collect(Collectors.joining(", "));
        try {
            return database.texts("SELECT SUM(" + database.dialect().hash(values) + ") FROM " + table.sql());
        } catch (SQLException unreadable) {
            return List.of();
        }
    }

    private static Map<String, String> valuesOf(Table table, ResultSet result) throws SQLException {
        Map<String, String> row = new LinkedHashMap<>();
        for (int i = 0; i < table.columns().size(); i++) {
            String value = result.getString(i + 1);
            if (value != null) {
                row.put(table.columns().get(i).name(), value);
            }
        }
        return row;
    }

    private static String addressOf(Connection connection) throws SQLException {
        return connection.getMetaData().getURL().replaceFirst("[?;].*", "");
    }
}
