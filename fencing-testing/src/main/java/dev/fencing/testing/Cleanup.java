package dev.fencing.testing;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Removes what a round has left, row by row. It cannot foresee cascades, triggers and conversions, so it reads the
 * tables again before it commits, and rolls back if it has harmed an earlier row. Its transaction reads a snapshot, in
 * which each change is its own.
 */
final class Cleanup {

    /** A pass may only prepare the next one, as when it breaks a cycle of foreign keys or fires a trigger. */
    private static final int PASSES_WITHOUT_PROGRESS = 3;

    private final Observer observer;
    private final Database database;
    private final boolean restores;
    private final Map<Table, String> refusals = new HashMap<>();

    /** Skipping triggers skips foreign keys too. So each query for orphans is kept with its result, and run again. */
    private final Map<String, List<String>> orphans = new HashMap<>();

    private Cleanup(Observer observer, boolean restores) {
        this.observer = observer;
        this.database = observer.database();
        this.restores = restores;
    }

    /** Makes the compared tables what they were before the test. Returns the reason if it cannot. */
    static Optional<String> restore(Observer observer) throws SQLException {
        return new Cleanup(observer, true).run(any -> true, false);
    }

    /** Deletes jobs, unless they were there before the test. Returns the reason if it cannot. */
    static Optional<String> removeJobs(Observer observer, Set<String> keys, boolean hasOtherWriter)
            throws SQLException {
        return new Cleanup(observer, false)
                .run(
                        each -> each.table().equals(observer.jobs())
                                && keys.contains(each.key())
                                && each.after().isEmpty(),
                        hasOtherWriter);
    }

    private Optional<String> run(Predicate<Change> isWanted, boolean hasOtherWriter) throws SQLException {
        Connection connection = database.connection();
        connection.setTransactionIsolation(database.dialect().snapshotIsolation());
        connection.setAutoCommit(false);
        try {
            database.execute(database.dialect().declareRepair(true));
            Map<Table, Rows> before = read();
            if (restores
                    && observer.seen().values().stream()
                            .anyMatch(each ->
                                    !each.changesTo(in(before, each.table())).isEmpty())) {
                return Optional.of("a connection that is not watched has changed the database");
            }
            Map<Table.Reference, List<String>> unread = countUnreadReferences();
            Map<Table, Rows> after = applyAll(before, isWanted);
            for (Map.Entry<Table.Reference, List<String>> each :
                    countUnreadReferences().entrySet()) {
                if (!each.getValue().equals(unread.get(each.getKey()))) {
                    return Optional.of("a foreign key of " + each.getKey().from()
                            + " refers to a new row, and that table is not compared");
                }
            }
            for (Table table : before.keySet()) {
                // Any row may belong to the other writer.
                Rows earlier = in(hasOtherWriter ? before : observer.original(), table);
                if (harms(earlier, in(before, table), in(after, table), isWanted)) {
                    return Optional.of(
                            "a foreign key, a trigger or an inexact value would delete or change earlier rows of "
                                    + table.name());
                }
            }
            for (Map.Entry<String, List<String>> each : orphans.entrySet()) {
                if (!each.getValue().containsAll(database.texts(each.getKey()))) {
                    return Optional.of("that would break a foreign key to or from a table that is not restored");
                }
            }
            connection.commit();
            observer.seen().replaceAll((table, old) -> in(after, table));
            return missing(after, isWanted).stream()
                    .map(this::whyMissing)
                    .distinct()
                    .reduce((a, b) -> a + ", and " + b);
        } catch (SQLException e) {
            return Optional.of("the database has refused the transaction with SQLSTATE " + e.getSQLState());
        } finally {
            connection.rollback();
            connection.setAutoCommit(true);
            connection.setTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
            database.execute(database.dialect().declareRepair(false));
        }
    }

    /** Repeating the refused statements finds the order that the foreign keys need. */
    private Map<Table, Rows> applyAll(Map<Table, Rows> before, Predicate<Change> isWanted) throws SQLException {
        Map<Table, Rows> now = before;
        List<Change> missing = missing(now, isWanted);
        int fewest = missing.size();
        int stalled = 0;
        while (!missing.isEmpty() && stalled < PASSES_WITHOUT_PROGRESS) {
            refusals.clear();
            boolean isStuck = restores && stalled > 0;
            for (Change change : missing) {
                if (isStuck && change.after().isEmpty()) {
                    detach(change.table(), change.before().orElseThrow());
                }
                boolean skipsTriggers = isStuck && skipTriggers(change.table());
                if (change.after().isPresent()) {
                    store(change, change.after().get());
                } else {
                    delete(change.table(), change.before().orElseThrow());
                }
                if (skipsTriggers) {
                    database.execute("SET LOCAL session_replication_role = origin");
                }
            }
            now = read();
            missing = missing(now, isWanted);
            stalled = missing.size() < fewest ? 0 : stalled + 1;
            fewest = Math.min(fewest, missing.size());
        }
        return now;
    }

    /** Returns the changes that lead back. Deletes come last, when no earlier row refers to a new one any longer. */
    private List<Change> missing(Map<Table, Rows> now, Predicate<Change> isWanted) {
        return observer.seen().keySet().stream()
                .flatMap(table -> in(now, table).changesTo(in(observer.original(), table)).stream())
                .filter(isWanted)
                .sorted(Comparator.comparing((Change each) -> each.after().isEmpty())
                        .thenComparing(each -> each.before().isPresent()))
                .toList();
    }

    /** A trigger may keep a time, or refuse a delete. The usual owner of a test's database may skip triggers. */
    private boolean skipTriggers(Table table) throws SQLException {
        if (database.dialect() != Dialect.POSTGRESQL
                || database.texts("SHOW is_superuser").contains("off")) {
            return false;
        }
        for (Table parent : observer.catalog().tables()) {
            String whole = observer.catalog().whole(parent.sql());
            for (Table.Reference each : parent.references()) {
                String targets = each.targets().stream()
                        .map(name -> parent.column(name).sql())
                        .collect(Collectors.joining(", p."));
                String query =
                        "SELECT DISTINCT (c.%1$s) FROM %2$s c WHERE (c.%1$s) IS NOT NULL AND NOT EXISTS (SELECT FROM %3$s p WHERE (p.%4$s) = (c.%1$s))"
                                .formatted(String.join(", c.", each.columns()), each.table(), whole, targets);
                if (List.of(whole, each.table()).contains(table.sql()) && !orphans.containsKey(query)) {
                    orphans.put(query, database.texts(query));
                }
            }
        }
        database.execute("SET LOCAL session_replication_role = replica");
        return true;
    }

    private void store(Change change, Map<String, String> row) throws SQLException {
        Table table = change.table();
        List<String> names = new ArrayList<>();
        List<@Nullable Object> values = new ArrayList<>();
        for (Column column : table.columns()) {
            // Assigning every timestamp keeps MySQL from updating one by itself.
            if (!column.isGenerated()
                    && (change.before().isEmpty()
                            || column.isTime()
                            || change.columns().contains(column.name()))) {
                names.add(column.sql());
                values.add(column.parameter(row.get(column.name())));
            }
        }
        String sql = change.before().isPresent()
                ? "UPDATE " + table.sql() + " SET " + String.join(" = ?, ", names) + " = ?"
                        + database.where(table, row, values)
                : "INSERT INTO " + table.sql() + " (" + String.join(", ", names) + ")"
                        + database.dialect().withOwnKeys() + " VALUES ("
                        + String.join(", ", Collections.nCopies(names.size(), "?")) + ")";
        attempt(table, sql, values);
    }

    /** If no order works, the rows that refer to this one are in a cycle with it, or in an ignored table. */
    private void detach(Table table, Map<String, String> row) throws SQLException {
        for (Table.Reference reference : table.references()) {
            List<@Nullable Object> targets = new ArrayList<>();
            reference.targets().forEach(each -> targets.add(table.column(each).parameter(row.get(each))));
            String start = has(observer.seen(), reference.table())
                    ? "UPDATE " + reference.table() + " SET " + String.join(" = NULL, ", reference.columns())
                            + " = NULL"
                    : "DELETE FROM " + reference.table();
            attempt(table, start + " WHERE " + String.join(" = ? AND ", reference.columns()) + " = ?", targets);
        }
    }

    private void delete(Table table, Map<String, String> row) throws SQLException {
        List<@Nullable Object> key = new ArrayList<>();
        attempt(table, "DELETE FROM " + table.sql() + database.where(table, row, key), key);
    }

    private void attempt(Table table, String sql, List<@Nullable Object> parameters) throws SQLException {
        Savepoint savepoint = database.connection().setSavepoint();
        try {
            database.update(sql, parameters.toArray());
        } catch (SQLException refused) {
            database.connection().rollback(savepoint);
            // The database's message may quote the row.
            refusals.put(table, String.valueOf(refused.getSQLState()));
        }
        database.connection().releaseSavepoint(savepoint);
    }

    private boolean harms(Rows earlier, Rows before, Rows after, Predicate<Change> isWanted) {
        Table table = earlier.table();
        for (Change change : before.changesTo(after)) {
            Map<String, String> row = earlier.byKey().get(change.key());
            if (row == null || (!restores && isWanted.test(change))) {
                continue;
            } else if (change.after().isEmpty()) {
                return true;
            }
            for (String column : change.columns()) {
                boolean wasIntact = Objects.equals(
                        row.get(column), change.before().orElse(Map.of()).get(column));
                boolean isIntact =
                        Objects.equals(row.get(column), change.after().get().get(column));
                // A time that a trigger keeps is lost already, and is no reason to leave the rest unrestored.
                if (!isIntact
                        && (wasIntact || (restores && !table.column(column).isTime()))) {
                    return true;
                }
            }
        }
        // An earlier row looks new if the worker has changed its key, or any value in a table without a key.
        return !table.equals(observer.jobs())
                && after.byKey().size()
                        < Math.min(earlier.byKey().size(), before.byKey().size());
    }

    private String whyMissing(Change change) {
        Table table = change.table();
        String state = refusals.get(table);
        boolean isDelete = change.after().isEmpty();
        String remedy = isDelete ? "" : " (let enqueue(…) insert the rows that the worker changes)";
        if (state == null && change.isUpdate()) {
            return "a trigger of " + table.name() + " keeps other values in " + String.join(", ", change.columns())
                    + remedy;
        } else if (state == null) {
            return "a trigger, rule or policy of " + table.name() + " skips or alters an insert or delete" + remedy;
        } else if (List.of("42501", "42000", "90096").contains(state)) {
            // PostgreSQL, MySQL and H2 each have their own state for this.
            return "the database user lacks a privilege on " + table.name();
        } else if (isDelete && state.startsWith("23") && !table.references().isEmpty()) {
            return "a foreign key of "
                    + table.references().stream()
                            .map(Table.Reference::from)
                            .distinct()
                            .collect(Collectors.joining(" or "))
                    + " refers to the new row of " + table.name();
        }
        return (isDelete ? "a trigger of " : "a guard, trigger, constraint or column type of ") + table.name()
                + " refuses it with SQLSTATE " + state + remedy;
    }

    /** A count shows a cascade into a table that is too large to read, or in another schema of MySQL. */
    private Map<Table.Reference, List<String>> countUnreadReferences() throws SQLException {
        Map<Table.Reference, List<String>> counts = new HashMap<>();
        if (!restores && observer.jobs().references().isEmpty()) {
            return counts;
        }
        for (Table table : observer.catalog().tables()) {
            for (Table.Reference each : table.references()) {
                if (has(observer.original(), observer.catalog().whole(table.sql()))
                        && !has(observer.original(), each.table())) {
                    counts.put(
                            each,
                            database.texts("SELECT count(*) FROM " + each.table() + " WHERE "
                                    + String.join(" IS NOT NULL AND ", each.columns()) + " IS NOT NULL"));
                }
            }
        }
        return counts;
    }

    private Map<Table, Rows> read() throws SQLException {
        Map<Table, Rows> all = new HashMap<>();
        for (Table table : observer.original().keySet()) {
            all.put(table, observer.rowsOf(table));
        }
        return all;
    }

    private static boolean has(Map<Table, Rows> tables, String sql) {
        return tables.keySet().stream().anyMatch(each -> each.sql().equals(sql));
    }

    private static Rows in(Map<Table, Rows> tables, Table table) {
        return Objects.requireNonNull(tables.get(table));
    }
}
