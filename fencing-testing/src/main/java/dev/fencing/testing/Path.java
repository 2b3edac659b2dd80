package dev.fencing.testing;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * What the undisturbed worker does. A point is the number of steps that it has taken.
 *
 * @param claim the point at which its claim has committed
 * @param statesOfB how many of its commits, from the claim on, change the job or a table with the epoch predicate
 * @param ofJob the job as it was enqueued, and as it has ended
 */
record Path(
        List<Step> steps, List<Actor.Commit> commits, int claim, int statesOfB, Change ofJob, List<Throwable> thrown) {

    /** Whether it has claimed the job, and has not made its last change to it. */
    boolean mayHoldJob(int point) {
        return point >= claim && changesAfter(point).stream().anyMatch(ofJob::isOfSameRow);
    }

    List<Change> changesAfter(int point) {
        return Actor.changesOf(
                commits.stream().filter(each -> each.stepsSoFar() > point).toList());
    }

    List<String> tables() {
        return Change.tablesOf(Actor.changesOf(commits));
    }

    /** Whether it still makes each write that an earlier path made after its claim. A cache may save only reads. */
    boolean writesLike(Path earlier) {
        return tables().containsAll(earlier.tables())
                && earlier.steps.stream()
                        .skip(earlier.claim)
                        .filter(each -> each.isStatement() && !each.isSelect())
                        .allMatch(each -> steps.stream().anyMatch(each::repeats));
    }

    /** Lets the reader see whether this is the path that the test was meant to take. */
    String describe(boolean ignoresTables) {
        Map<String, Set<String>> tables = new TreeMap<>();
        for (Change change : Actor.changesOf(commits)) {
            if (!ofJob.isOfSameRow(change)) {
                tables.computeIfAbsent(change.table().name(), key -> new TreeSet<>())
                        .addAll(change.isUpdate() ? change.columns() : List.of(change.values(false)));
            }
        }
        String changed = tables.entrySet().stream()
                .map(each -> each.getKey() + " (" + String.join(", ", each.getValue()) + ")")
                .collect(Collectors.joining(", "));
        String onlyJob = ignoresTables ? "its job, and no other table that is compared" : "nothing but its job";
        return "\n  The undisturbed worker changed " + (tables.isEmpty() ? onlyJob : changed)
                + ".\n  Its job ended with these changes: " + (ofJob.columns().isEmpty() ? "none" : ofJob.values(true))
                + "." + thrown.stream().map(Path::failureLine).distinct().collect(Collectors.joining());
    }

    /** Leaves out the exception's message, which may quote a row. */
    private static String failureLine(Throwable failure) {
        Throwable cause = failure.getCause();
        return "\n  It threw " + failure.getClass().getName()
                + (cause == null ? "" : ", caused by " + cause.getClass().getName())
                + ", so this is its failure path.\n    "
                + String.join("\n    ", Step.framesOf(failure.getStackTrace()));
    }
}
