package dev.fencing.testing;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Lets time pass for the job, without waiting. It moves the lease into the past, and each future time that a worker or
 * reaper has stored, such as a back-off. Any other value stays, because it may be a token or business data.
 */
final class Lease {

    private static final String NOW = "CURRENT_TIMESTAMP(6)";

    /** One day would not be enough for a long timeout in another time zone. */
    private static final String PAST = NOW + " - INTERVAL '2' DAY";

    private final Database database;
    private final Table jobs;
    private final Scenario scenario;
    private final Column column;
    private boolean isResetByTrigger;

    Lease(Observer observer, Scenario scenario) {
        this.database = observer.database();
        this.jobs = observer.jobs();
        this.scenario = scenario;
        this.column = jobs.columns().stream()
                .filter(each -> each.name().equalsIgnoreCase(scenario.lease()))
                .findFirst()
                .orElseThrow(() -> new Inconclusive(scenario.table() + " has no column " + scenario.lease()
                        + ". Name the one that each claim sets: "
                        + jobs.columns().stream().map(Column::name).collect(Collectors.joining(", ")) + "."));
        if (scenario.expiry().isEmpty() && !column.isTime()) {
            throw new Inconclusive(
                    column() + " is no timestamp. Add the statement that ends a lease, as in expiry(\"UPDATE "
                            + scenario.table() + " SET " + column() + " = 1\").");
        }
    }

    String column() {
        return column.name();
    }

    boolean isTime(String name) {
        return name.equals(column()) || jobs.column(name).isTime();
    }

    /**
     * Ends the lease and any back-off. Returns false if the database says that the job's row is locked.
     *
     * @param agesAll whether to move the past times too that the worker has stored
     */
    boolean expire(Journal journal, boolean agesAll) throws SQLException {
        if (isLocked()) {
            return false;
        }
        List<Change> changes = new ArrayList<>();
        List<String> aged = new ArrayList<>(agesAll ? journal.ofJob().columns() : List.of());
        if (scenario.expiry().isPresent()) {
            database.execute(scenario.expiry().get());
            changes.addAll(journal.changesBy(
                    List.of(Step.here(Step.Kind.UPDATE, scenario.expiry().get()))));
        } else {
            aged.add(column());
        }
        changes.addAll(move(journal, aged));
        for (Change change : changes) {
            if (change.table().equals(jobs) && !change.columns().stream().allMatch(this::isTime)) {
                journal.throwProblem();
                throw new Inconclusive("The expiry may change only the lease, because another value can be a token: "
                        + change.describe(true)
                        + ". Correct its statement, or let the table's trigger skip an update that moves the lease back."
                        + withoutTriggers());
            }
        }
        isResetByTrigger = scenario.expiry().isEmpty() && isRecent(journal);
        return true;
    }

    /** Says what to change if nobody takes a job over. */
    String advice() {
        if (isResetByTrigger) {
            return "A trigger of " + jobs.name() + " resets " + column()
                    + " when the test ends the lease. Let it skip an update that moves the lease back."
                    + withoutTriggers();
        }
        return "Add reaper(…) if other code frees it, or successor(…) if a worker keeps a flag in memory. If another time than "
                + column()
                + " counts too, such as a heartbeat, add expiry(…) with a statement that moves both back. Also make sure that the job has an attempt left.";
    }

    /** Ends the delay that a reaper may have set. */
    void skipBackOff(Journal journal) throws SQLException {
        move(journal, List.of());
    }

    void extend(Journal journal) throws SQLException {
        update(journal, column.sql() + " = " + NOW + " + INTERVAL '2' DAY", "1 = 1");
    }

    boolean isLocked() throws SQLException {
        try {
            database.execute("SELECT * FROM " + jobs.sql() + " " + database.dialect().lockAtOnce);
            return false;
        } catch (SQLException e) {
            if (database.dialect().isLocked(e)) {
                return true;
            }
            throw e;
        }
    }

    private String withoutTriggers() {
        return database.dialect() != Dialect.POSTGRESQL
                ? ""
                : " As a superuser, you can instead add expiry(\"SELECT set_config('session_replication_role', 'replica', true); UPDATE "
                        + jobs.name() + " SET " + column() + " = " + column() + " - INTERVAL '2' DAY\").";
    }

    private List<Change> move(Journal journal, List<String> aged) throws SQLException {
        List<String> stored = journal.ofJob().columns();
        List<String> assignments = new ArrayList<>();
        List<String> tests = new ArrayList<>();
        for (Column each : jobs.columns()) {
            if (!each.isTime() || each.isGenerated() || jobs.key().contains(each.name())) {
                continue;
            }
            if (aged.contains(each.name()) || stored.contains(each.name())) {
                String test = each.sql() + " > " + (aged.contains(each.name()) ? PAST : NOW);
                tests.add(test);
                assignments.add("%1$s = CASE WHEN %2$s THEN %3$s ELSE %1$s END".formatted(each.sql(), test, PAST));
            } else {
                // Assigning every timestamp keeps MySQL from updating one by itself.
                assignments.add(each.sql() + " = " + each.sql());
            }
        }
        return tests.isEmpty()
                ? List.of()
                : update(journal, String.join(", ", assignments), String.join(" OR ", tests));
    }

    private List<Change> update(Journal journal, String assignments, String test) throws SQLException {
        List<@Nullable Object> key = new ArrayList<>();
        String sql = "UPDATE " + jobs.sql() + " SET " + assignments + whereJob(journal, key) + " AND (" + test + ")";
        database.update(sql, key.toArray());
        return journal.changesBy(List.of(Step.here(Step.Kind.UPDATE, sql)));
    }

    private boolean isRecent(Journal journal) throws SQLException {
        List<@Nullable Object> key = new ArrayList<>();
        String sql = "SELECT 1 FROM " + jobs.sql() + whereJob(journal, key) + " AND " + column.sql() + " > " + NOW
                + " - INTERVAL '1' DAY";
        return !database.texts(sql, key.toArray()).isEmpty();
    }

    private String whereJob(Journal journal, List<@Nullable Object> parameters) {
        return database.where(jobs, journal.ofJob().before().orElseThrow(), parameters);
    }
}
