package dev.fencing.testing;

import java.util.List;

/** The order of events in one round, as a failure shows it. */
final class Story {

    private static final int MOST_STATEMENTS = 3;
    private static final int MOST_ROWS = 4;

    private final StringBuilder text = new StringBuilder();

    private final Table jobs;

    Story(Table jobs) {
        this.jobs = jobs;
    }

    void add(String who, String what) {
        text.append("\n  ").append(who).append(" ".repeat(10 - who.length())).append(what);
    }

    void add(String who, String what, Step step) {
        add(who, what + step.brief());
        step.frames().forEach(frame -> add("", "    " + frame));
    }

    void add(String who, String verb, List<Change> changes) {
        changes.stream()
                .limit(MOST_ROWS)
                .forEach(
                        each -> add(who, verb + " " + each.describe(each.table().equals(jobs))));
        if (changes.size() > MOST_ROWS) {
            add(who, verb + " " + (changes.size() - MOST_ROWS) + " more rows");
        }
    }

    /**
     * Shows a commit with the statements that name its tables. A trigger or a routine may have changed them instead.
     */
    void addStale(Actor.Commit commit) {
        List<Step> all = commit.steps().stream().filter(Step::isStatement).toList();
        List<Step> writes = all.stream()
                .filter(step ->
                        !step.isSelect() && commit.changes().stream().anyMatch(each -> step.names(each.table())))
                .toList();
        (writes.isEmpty() ? all : writes)
                .stream().distinct().limit(MOST_STATEMENTS).forEach(step -> add("A", "ran ", step));
        add("A", "COMMITS", commit.changes());
    }

    @Override
    public String toString() {
        return text.toString();
    }
}
