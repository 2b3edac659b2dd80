package dev.fencing.finding;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Replaces the fixes of a table's findings where one change to its declaration is better: {@code Fence.TRANSACTION}, or
 * {@code requestsMayWrite}. It is applied after the baseline, so that the user sees all steps.
 */
public final class FenceChoice {

    /** The rules whose fixes, on a table with an epoch column, serve only the epoch predicate. */
    private static final Set<Rule> OF_PREDICATE = Set.of(
            Rule.UnfencedWrite,
            Rule.EpochColumnMissing,
            Rule.EpochColumnNullable,
            Rule.MissingEpochPredicate,
            Rule.EpochNotAdvanced,
            Rule.MutableFencedEntity,
            Rule.IndirectWrite,
            Rule.UnfencedInsert);

    private final Map<String, Fix> steps = new HashMap<>();
    private final Set<String> withPredicate = new HashSet<>();
    private final Set<String> guarded = new HashSet<>();
    private final Map<String, Finding> chosen = new HashMap<>();

    /** Whether a finding is about an unfenced write that a job may run. */
    public static boolean concerns(Finding finding) {
        Stream<CallPaths.Entry> entries = finding
                .evidence()
                .paths()
                .map(CallPaths::entries)
                .or(() -> finding.identity().code().flatMap(CodeSummary::jobs))
                .stream()
                .flatMap(List::stream);
        return finding.rule() == Rule.UnfencedWrite
                && finding.table().isPresent()
                && entries.anyMatch(each -> each.origin() == CallPaths.Origin.JOB);
    }

    /** Records the steps that give a table a fenced transaction. The first of them changes its declaration. */
    public void offer(String table, Fix fix) {
        steps.putIfAbsent(table, fix);
    }

    /** Withholds the offer for the tables that any of these writes fences by its own statement. */
    public void keepPredicates(List<WriteSite> writes) {
        writes.stream()
                .filter(each -> each.status() == WriteSite.Status.FENCED && each.cover() != WriteSite.Cover.JOB)
                .forEach(each -> withPredicate.add(each.table()));
    }

    /** Records the tables that have guards, which would refuse requests under {@code requestsMayWrite}. */
    public void keepGuards(Collection<String> tables) {
        guarded.addAll(tables);
    }

    public Finding apply(Finding finding) {
        String table = finding.table().orElse("");
        boolean hasGuards = guarded.contains(table);
        if (finding.fixKind() == FixKind.ADMIT_REQUESTS) {
            return hasGuards ? finding : replacing(finding, admittingRequests(table));
        } else if (!steps.containsKey(table) || withPredicate.contains(table) || !dependsOnFence(finding)) {
            return finding;
        } else if (hasGuards) {
            return replacing(
                    finding,
                    Fix.shared("Declare " + table + " with Fence.TRANSACTION, if that table is in the job's database."
                            + " Its writes stay as they are."));
        }
        Fix all = steps.get(table);
        boolean isFirstOfJob = concerns(finding)
                && chosen.computeIfAbsent(table, key -> finding).equals(finding);
        return replacing(finding, isFirstOfJob ? all : new Fix(all.parts().subList(0, 1), List.of()));
    }

    private static boolean dependsOnFence(Finding finding) {
        // A migration needs its allowance under either fence.
        return finding.fixKind() != FixKind.ALLOW_WRITE && OF_PREDICATE.contains(finding.rule());
    }

    /** The edits belong to the replaced fix, so an IDE must not apply them. */
    private static Finding replacing(Finding finding, Fix fix) {
        return finding.advising(fix).withoutEdits();
    }

    /** javac does not see the migrations, so the text keeps the condition. */
    private static Fix admittingRequests(String table) {
        return Fix.shared("If " + table + " needs no guards, add requestsMayWrite = true to its @FencedTable (as an"
                + " option, " + table + ":-:TRANSACTION:requestsMayWrite). Its requests then need no annotation.");
    }
}
