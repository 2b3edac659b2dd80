package dev.fencing.rule;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Puts {@code Fence.TRANSACTION}, or {@code requestsMayWrite}, before the fix of one finding for each table. The
 * table's other findings advise the same fence. It is applied after the baseline, so that the user sees that finding.
 * This type is internal.
 */
public final class FenceChoice {

    /** The line after which the finding's own fix follows. */
    public static final String SECOND_WAY = "Or, with the epoch predicate:";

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

    private final Map<String, String> steps = new HashMap<>();
    private final Set<String> withPredicate = new HashSet<>();
    private final Set<String> guarded = new HashSet<>();
    private final Map<String, Finding> chosen = new HashMap<>();

    /** Whether a finding is about an unfenced write that a job may run. */
    public static boolean concerns(Finding finding) {
        Stream<CallPaths.Entry> entries =
                finding.paths().map(CallPaths::entries).or(() -> finding.code().flatMap(CodeSummary::jobs)).stream()
                        .flatMap(List::stream);
        return finding.rule() == Rule.UnfencedWrite
                && finding.table().isPresent()
                && entries.anyMatch(each -> each.origin() == CallPaths.Origin.JOB);
    }

    /** Records the steps that give a table a fenced transaction. */
    public void offer(String table, String text) {
        steps.putIfAbsent(table, text);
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
        boolean mayAdmitRequests = !guarded.contains(table);
        if (finding.fixKind() == FixKind.ADMIT_REQUESTS) {
            return mayAdmitRequests && isChosen(table, finding) ? admittingRequests(table, finding) : finding;
        } else if (!steps.containsKey(table) || withPredicate.contains(table)) {
            return finding;
        } else if (mayAdmitRequests && concerns(finding) && isChosen(table, finding)) {
            return leadingWith(steps.get(table), SECOND_WAY, finding);
        }
        // The finding with the steps may be shown later, or be in the baseline, so this text does not refer to it.
        String fence = mayAdmitRequests ? "Fence.TRANSACTION and requestsMayWrite" : "Fence.TRANSACTION";
        String first = "First declare " + table + " with " + fence + ", and check again. It needs no epoch column.";
        return dependsOnFence(finding) ? leadingWith(first, SECOND_WAY, finding) : finding;
    }

    private static boolean dependsOnFence(Finding finding) {
        // A migration needs its allowance under either fence.
        return finding.fixKind() != FixKind.ALLOW_WRITE && OF_PREDICATE.contains(finding.rule());
    }

    private static Finding leadingWith(String first, String or, Finding finding) {
        String second = finding.remedy().map(own -> "\n" + or + "\n" + own).orElse("");
        // An IDE must not apply the second way as if it were the only one.
        return finding.advising(first + second).withoutEdits();
    }

    private boolean isChosen(String table, Finding finding) {
        return chosen.computeIfAbsent(table, key -> finding).equals(finding);
    }

    /** javac does not see the migrations, so the text keeps the condition. */
    private static Finding admittingRequests(String table, Finding finding) {
        String first = "If " + table + " needs no guards, add requestsMayWrite = true to its @FencedTable (as an"
                + " option, " + table + ":-:TRANSACTION:requestsMayWrite). Its requests then need no annotation.";
        return leadingWith(first, "Or, for this write alone:", finding);
    }
}
