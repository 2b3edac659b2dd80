package dev.fencing.testing;

import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Tells the changes of one {@link Round} from those of other writers, and so knows what may be cleaned up. A change is
 * the round's own if it appears while one of its statements runs. The monitor of the round guards all state.
 */
final class Journal {

    private final Observer observer;
    private final Scenario scenario;
    private final Set<String> enqueued = new HashSet<>();
    private final Set<String> followUps = new HashSet<>();
    private String job = "";
    private Map<String, String> asEnqueued = Map.of();
    private boolean comparesAll;
    private boolean hasOtherWriter;

    /** What has been noticed on the application's threads, which might swallow an exception. */
    private @Nullable Inconclusive problem;

    Journal(Observer observer, Scenario scenario) {
        this.observer = observer;
        this.scenario = scenario;
        this.comparesAll = scenario.undoes() || !scenario.epochTables().isEmpty();
    }

    /** A set-up may insert its job through a connection that is not watched. */
    void adoptOnlyNewJob(Set<String> earlier) {
        Set<String> added = new HashSet<>(observer.jobRows().keySet());
        added.removeAll(earlier);
        if (added.size() == 1) {
            enqueued.addAll(added);
        }
    }

    /** Ends the set-up, which has left one job. */
    void begin(String key) {
        job = key;
        asEnqueued = jobRow().orElseThrow();
    }

    String job() {
        return job;
    }

    Optional<Map<String, String>> jobRow() {
        return Optional.ofNullable(observer.jobRows().get(job));
    }

    /** Returns how the job has changed since the set-up. */
    Change ofJob() {
        return new Change(observer.jobs(), job, Optional.of(asEnqueued), jobRow());
    }

    /** From now on, compares all tables around each step. Before, the job table is enough to see who claims. */
    void compareAllTables() throws SQLException {
        requireNoChange();
        if (!comparesAll) {
            comparesAll = true;
            observer.changes(true).stream()
                    .filter(each -> each.table().equals(observer.jobs()))
                    .forEach(this::noteUnwatched);
        }
    }

    void expect(Step step, Session session) throws SQLException {
        if (observer.database().dialect() != Dialect.MYSQL || step.isSelect()) {
            return;
        }
        String schema = session.connection().getCatalog();
        try {
            observer.expect(step, schema);
        } catch (SQLException e) {
            note(new Inconclusive(String.valueOf(e.getMessage()), e));
        }
    }

    /** Returns what has been committed while these statements ran. */
    List<Change> changesBy(List<Step> steps) {
        List<Change> changes = look();
        for (Change change : changes) {
            boolean isNewJob =
                    change.table().equals(observer.jobs()) && change.before().isEmpty();
            if ((isNewJob || scenario.undoes()) && !observer.mayComeFrom(steps, change, changes)) {
                noteUnwatched(change);
            } else if (isNewJob) {
                (asEnqueued.isEmpty() ? enqueued : followUps).add(change.key());
            }
        }
        return changes;
    }

    /** Whether a committed write, which has reported rows, has left the values of its table as they were. */
    boolean isInvisible(Step write, List<Change> changes) {
        Optional<Table> target = observer.targetOf(write);
        if (!comparesAll || target.filter(scenario::ignores).isPresent()) {
            return false;
        }
        String whole = observer.catalog().whole(target.map(Table::sql).orElse(""));
        return changes.stream()
                .noneMatch(each -> target.isEmpty()
                        || each.table().sql().equals(whole)
                        || each.table().simpleName().equals(target.get().simpleName()));
    }

    boolean writesIgnored(Step write) {
        return observer.catalog().tables().stream().filter(scenario::ignores).anyMatch(write::writes);
    }

    /** Looks while no statement of the round runs. */
    void expectNoChange() {
        look().forEach(this::noteUnwatched);
    }

    void requireNoChange() {
        expectNoChange();
        throwProblem();
    }

    void noteOtherWriter(Inconclusive sign) {
        hasOtherWriter = true;
        note(sign);
    }

    void note(Inconclusive found) {
        problem = problem == null ? found : problem;
    }

    void throwProblem() {
        Inconclusive found = problem;
        problem = null;
        if (found != null) {
            throw found;
        }
    }

    /** Undoes the round, or else removes its jobs. Returns the reason if a job stays. */
    Optional<String> cleanUp() throws SQLException {
        expectNoChange();
        if (scenario.undoes() && !hasOtherWriter) {
            Optional<String> obstacle = Cleanup.restore(observer);
            if (obstacle.isEmpty()) {
                return obstacle;
            }
            expectNoChange();
            note(new Inconclusive("The changes of a replay cannot be undone, because " + obstacle.get()
                    + ". You can remove undoing(), and reset the tables in enqueue(…)."));
        }
        if (!hasOtherWriter) {
            enqueued.addAll(followUps);
        }
        return enqueued.isEmpty() ? Optional.empty() : Cleanup.removeJobs(observer, enqueued, hasOtherWriter);
    }

    private void noteUnwatched(Change change) {
        // The set-up may use any connection, unless its changes are to be undone.
        if (scenario.undoes() || !asEnqueued.isEmpty()) {
            noteOtherWriter(new Inconclusive("A connection that is not watched has changed "
                    + change.table().name()
                    + ". Wrap each DataSource that is no bean with watch(…), and let no other test or application use this database."
                    + " If the cached Spring context of an earlier test still polls, add @DirtiesContext to that test."
                    + " Only the test's own job is cleaned up."));
        }
    }

    private List<Change> look() {
        try {
            return observer.changes(comparesAll);
        } catch (SQLException e) {
            // Anyone may have written what could not be read.
            noteOtherWriter(new Inconclusive(String.valueOf(e.getMessage()), e));
            return List.of();
        }
    }
}
