package dev.fencing.testing;

import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Types;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Lets time pass for the job, without waiting. It moves the lease into the past, and each time that lies ahead, such as
 * a back-off. Any other value stays, because it may be the token by which a worker recognises its claim.
 */
final class Lease {

    /** One day would not be enough for a long timeout in another time zone. */
    private static final String PAST = "CURRENT_TIMESTAMP(6) - INTERVAL '2' DAY";

    private final Observer observer;
    private final Optional<String> statement;
    private final String column;

    /** The quoted name of each timestamp column. */
    private final Map<String, String> times = new LinkedHashMap<>();

    Lease(Observer observer, Scenario scenario) throws SQLException {
        this.observer = observer;
        this.statement = scenario.expiry();
        List<String> names = new ArrayList<>();
        try (Statement query = observer.statement();
                ResultSet none =
                        query.executeQuery("SELECT * FROM " + observer.jobs().sql() + " WHERE 1 = 0")) {
            ResultSetMetaData columns = none.getMetaData();
            for (int i = 1; i <= columns.getColumnCount(); i++) {
                String name = columns.getColumnName(i);
                names.add(name);
                boolean isTime = columns.getColumnType(i) == Types.TIMESTAMP
                        || columns.getColumnType(i) == Types.TIMESTAMP_WITH_TIMEZONE;
                if (isTime && !observer.jobs().key().contains(name)) {
                    times.put(name, Table.quoted(name, query.getConnection().getMetaData()));
                }
            }
        }
        this.column = names.stream()
                .filter(scenario.lease()::equalsIgnoreCase)
                .findFirst()
                .orElseThrow(() -> new Inconclusive(scenario.table() + " has no column " + scenario.lease()
                        + ". Name the one that each claim sets: " + String.join(", ", names) + "."));
        if (statement.isEmpty() && !times.containsKey(column)) {
            throw new Inconclusive(
                    column + " is no timestamp. Add the statement that ends a lease, as in expiry(\"UPDATE "
                            + scenario.table() + " SET " + column + " = 1\").");
        }
    }

    String column() {
        return column;
    }

    /** Ends the lease and any back-off. Returns false if the database says that the job's row is locked. */
    boolean expire() throws SQLException {
        if (isLocked()) {
            return false;
        }
        move(statement.isEmpty());
        if (statement.isPresent()) {
            observer.execute(statement.get());
        }
        for (Change change : observer.changes(false)) {
            if (!change.columns().stream().allMatch(each -> each.equals(column) || times.containsKey(each))) {
                throw new Inconclusive("The expiry may change only the lease, because another value can be a token: "
                        + change.describe() + ". Correct its statement, or the table's trigger.");
            }
        }
        return true;
    }

    /** Ends the delay that a reaper may have set. */
    void skipBackOff() throws SQLException {
        move(false);
        observer.changes(false);
    }

    void extend() throws SQLException {
        observer.execute("UPDATE " + observer.jobs().sql() + " SET " + times.get(column)
                + " = CURRENT_TIMESTAMP(6) + INTERVAL '2' DAY");
        observer.changes(false);
    }

    boolean isLocked() throws SQLException {
        try {
            observer.execute("SELECT * FROM " + observer.jobs().sql() + " " + observer.dialect().lockAtOnce);
            return false;
        } catch (SQLException e) {
            if (observer.dialect().isLocked(e)) {
                return true;
            }
            throw e;
        }
    }

    /** Assigning every timestamp keeps MySQL from updating one by itself. */
    private void move(boolean endsLease) throws SQLException {
        Map<String, String> tests = new LinkedHashMap<>();
        times.forEach((name, quoted) ->
                tests.put(quoted, quoted + " > " + (endsLease && name.equals(column) ? PAST : "CURRENT_TIMESTAMP(6)")));
        if (!tests.isEmpty()) {
            observer.execute("UPDATE " + observer.jobs().sql() + " SET "
                    + tests.entrySet().stream()
                            .map(each -> "%1$s = CASE WHEN %2$s THEN %3$s ELSE %1$s END"
                                    .formatted(each.getKey(), each.getValue(), PAST))
                            .collect(Collectors.joining(", "))
                    + " WHERE " + String.join(" OR ", tests.values()));
        }
    }
}
