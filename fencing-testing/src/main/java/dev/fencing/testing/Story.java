package dev.fencing.testing;

import java.util.List;
import java.util.Locale;

/** The order of events in one round, as a failure shows it. */
final class Story {

    private static final int MOST_STATEMENTS = 3;
    private static final int MOST_ROWS = 4;

    private final StringBuilder text = new StringBuilder();

    void add(String who, String what) {
        text.append("\n  ").append(who).append(" ".repeat(10 - who.length())).append(what);
    }

    void add(String who, String what, Step step) {
        add(who, what + step.brief());
        step.frames().forEach(frame -> add("", "    " + frame));
    }

    void add(String who, String verb, List<Change> changes) {
        changes.stream().limit(MOST_ROWS).forEach(each -> add(who, verb + " " + each.describe()));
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
                .filter(step -> !step.sql().regionMatches(true, 0, "SELECT", 0, 6)
                        && commit.changes().stream()
                                .anyMatch(each -> step.sql()
                                        .toLowerCase(Locale.ROOT)
                                        .contains(each.table().name().toLowerCase(Locale.ROOT))))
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
