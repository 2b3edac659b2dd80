package dev.fencing.sql.proof.fence;

import dev.fencing.sql.Tokens;
import dev.fencing.sql.proof.EpochBounds;
import dev.fencing.sql.proof.EpochBoundsInference;
import dev.fencing.sql.proof.Reason;
import dev.fencing.sql.proof.Scope;
import dev.fencing.sql.proof.TermParser;
import dev.fencing.sql.syntax.clauses.CaseExpression;
import dev.fencing.sql.syntax.clauses.TokenCursor;
import dev.fencing.sql.tables.FencedTable;
import dev.fencing.sql.writes.Assignment;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Proves that MySQL's {@code ON DUPLICATE KEY UPDATE} is fenced. It has no WHERE clause, so each assignment must keep
 * the old value unless the epoch predicate holds, as in {@code total = IF(epoch < :epoch, :total, total)}. The epoch
 * must be assigned last, because MySQL evaluates assignments from left to right (MySQL manual, "INSERT ... ON DUPLICATE
 * KEY UPDATE").
 */
final class DuplicateKeyProof {

    private static final int MAX_DEPTH = 8;

    private final Scope scope;
    private final FencedTable table;
    private final EpochBoundsInference facts;

    /**
     * For each column, how many of the assignments checked so far may have changed it. Later assignments see the new
     * values.
     */
    private final Map<String, Long> changeCounts = new HashMap<>();

    DuplicateKeyProof(Scope scope, FencedTable table) {
        this.scope = scope;
        this.table = table;
        this.facts = new EpochBoundsInference(scope);
    }

    /**
     * A new value that an assignment may store, such as {@code :total} in {@code total = IF(epoch < :epoch, :total,
     * total)}.
     *
     * @param facts what is known about a row's epoch when the value is stored
     * @param rows the rows in which the value is stored
     */
    private record Change(Tokens value, EpochBounds facts, AffectedRows rows) {}

    Verdict verdict(List<Assignment> assignments) {
        List<Change> changes = new ArrayList<>();
        List<Change> epoch = new ArrayList<>();
        for (Assignment assignment : assignments) {
            if (!scope.isTarget(assignment.qualifier().stream().toList())) {
                return missing(Reason.Kind.COLUMN_OF_UNKNOWN_TABLE.saying(
                        "the table of the assigned column " + assignment.column() + " cannot be determined",
                        assignment.column()));
            }
            List<Change> own = changes(
                    assignment.value(),
                    assignment.column(),
                    new Path(EpochBounds.nothing(), AffectedRows.everywhere()),
                    0);
            if (!own.isEmpty() && !epoch.isEmpty()) {
                return missing(Reason.Kind.ASSIGNED_AFTER_EPOCH.saying(
                        "it assigns " + assignment.column() + " after " + scope.epochInMessages()
                                + ", and MySQL assigns from left to right: the comparison already sees the new epoch",
                        assignment.column()));
            }
            if (assignment.column().equals(table.epochColumn())) {
                epoch.addAll(own);
            }
            changes.addAll(own);
            if (!own.isEmpty()) {
                changeCounts.merge(assignment.column(), 1L, Long::sum);
            }
        }
        if (changes.isEmpty()) {
            return new Verdict.Fenced(List.of());
        }
        return verdict(changes, epoch);
    }

    private Verdict verdict(List<Change> changes, List<Change> epoch) {
        List<PredicateResult> predicates = changes.stream()
                .map(change -> PredicateResult.of(change.facts(), table))
                .toList();
        List<Verdict> unfenced = predicates.stream()
                .filter(predicate -> !predicate.holds())
                .map(fence -> fence.missing(scope.wording()))
                .toList();
        if (!unfenced.isEmpty()) {
            return Verdicts.mostSevere(unfenced);
        }
        Map<String, EpochBounds.Bound> common =
                new LinkedHashMap<>(predicates.get(0).proved());
        predicates.forEach(
                predicate -> common.keySet().retainAll(predicate.proved().keySet()));
        if (common.isEmpty()) {
            return missing(Reason.Kind.ASSIGNMENTS_DIFFER.saying(
                    "its assignments compare " + scope.epochInMessages() + " with different tokens"));
        }
        if (!epoch.isEmpty() && !changes.stream().allMatch(change -> isCovered(change, epoch))) {
            return new Verdict.NotAdvanced(
                    Reason.Kind.STORED_IN_SOME_ROWS.saying(
                            "it changes rows in which it does not store the new " + scope.epochInMessages()),
                    predicates.get(0).uses());
        }
        List<Verdict> stored = new ArrayList<>();
        for (Change change : epoch) {
            PredicateResult predicate = new PredicateResult(table, change.facts(), common);
            stored.add(new StoredEpoch(scope, predicate)
                    .verdict(List.of(new Assignment(Optional.empty(), table.epochColumn(), change.value()))));
        }
        return stored.isEmpty()
                ? new StoredEpoch(scope, new PredicateResult(table, EpochBounds.nothing(), common)).verdict(List.of())
                : Verdicts.mostSevere(stored);
    }

    private static boolean isCovered(Change change, List<Change> epoch) {
        return epoch.stream().anyMatch(e -> e.rows().covers(change.rows(), change.facts()));
    }

    /**
     * Describes one branch of an IF or CASE expression: {@code facts} is what the conditions that lead to it prove
     * about the row's epoch, and {@code rows} are the rows that take it.
     */
    private record Path(EpochBounds facts, AffectedRows rows) {}

    /**
     * Returns the new values that an assignment to {@code column} may store, one for each IF or CASE branch. Branches
     * that keep the column's old value are left out.
     */
    private List<Change> changes(Tokens value, String column, Path known, int depth) {
        Tokens inner = TermParser.withoutParentheses(value);
        if (keeps(inner, column)) {
            return List.of();
        }
        Optional<List<CaseExpression.Branch>> branches =
                depth < MAX_DEPTH ? CaseExpression.exhaustiveBranches(inner) : Optional.empty();
        if (branches.isEmpty()) {
            return List.of(greatest(inner, column, known).orElse(new Change(inner, known.facts(), known.rows())));
        }
        List<Change> changes = new ArrayList<>();
        Path otherwise = known;
        for (CaseExpression.Branch branch : branches.get()) {
            Path here = otherwise;
            Path chosen = branch.condition().map(c -> where(here, c)).orElse(here);
            changes.addAll(changes(branch.value(), column, chosen, depth + 1));
            otherwise = branch.condition().map(c -> whereNot(here, c)).orElse(here);
        }
        return changes;
    }

    private Path where(Path known, Tokens condition) {
        return new Path(known.facts().and(facts.where(condition)), known.rows().where(condition, version(condition)));
    }

    private Path whereNot(Path known, Tokens condition) {
        return new Path(
                known.facts().and(facts.whereNot(condition)), known.rows().whereNot(condition, version(condition)));
    }

    /**
     * Counts the earlier assignments to columns that an IF or CASE condition reads from the existing row. In {@code n =
     * IF(n > 0, 0, n), epoch = IF(n > 0, …)}, the first condition has version 0 and the second has version 1.
     */
    private long version(Tokens condition) {
        Set<String> read = new HashSet<>();
        for (int i = 0; i < condition.size(); i++) {
            boolean incoming =
                    condition.is(i - 1, "(") && (condition.is(i - 2, "VALUES") || condition.is(i - 2, "VALUE"));
            boolean foreign = i > 1
                    && condition.is(i - 1, ".")
                    && !scope.isTarget(List.of(condition.nameOf(condition.get(i - 2))));
            if (condition.get(i).isName() && !incoming && !foreign) {
                read.add(condition.nameOf(condition.get(i)));
            }
        }
        return read.stream()
                .mapToLong(column -> changeCounts.getOrDefault(column, 0L))
                .sum();
    }

    /** Recognises {@code GREATEST(epoch, :epoch)}, which stores the claim's epoch only in rows with an older one. */
    private Optional<Change> greatest(Tokens value, String column, Path known) {
        TokenCursor cursor = TokenCursor.of(value);
        if (!column.equals(table.epochColumn())
                || !value.is(0, "GREATEST")
                || !cursor.endsWithParentheses(1)
                || !cursor.isBalanced()) {
            return Optional.empty();
        }
        List<Tokens> parts = cursor.split(2, value.size() - 1);
        if (parts.size() != 2) {
            return Optional.empty();
        }
        int old = keeps(parts.get(0), column) ? 0 : 1;
        if (!keeps(parts.get(old), column)) {
            return Optional.empty();
        }
        Tokens other = parts.get(1 - old);
        EpochBounds older = facts.older(other);
        // If the enclosing conditions already bound a non-null epoch by the same value, GREATEST returns that value in
        // every row that takes this branch.
        boolean bounded =
                known.facts().bounds().keySet().containsAll(older.bounds().keySet());
        AffectedRows rows = bounded && known.facts().isNotNull()
                ? known.rows()
                : known.rows().olderThan(other, bounded);
        return Optional.of(new Change(other, older, rows));
    }

    /**
     * Whether assigning the expression leaves the column unchanged, as in {@code id = id}. MySQL's {@code id =
     * LAST_INSERT_ID(id)} also does, because that function returns its argument.
     */
    private boolean keeps(Tokens value, String column) {
        Tokens inner = TermParser.withoutParentheses(value);
        if (inner.is(0, "LAST_INSERT_ID") && TokenCursor.of(inner).endsWithParentheses(1)) {
            inner = inner.part(2, inner.size() - 1);
        }
        return scope.isColumn(TermParser.parse(inner), column);
    }

    private Verdict missing(Reason why) {
        return new Verdict.MissingPredicate(why);
    }
}
