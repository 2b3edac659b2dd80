package dev.fencing.sql.proof.fence;

import dev.fencing.sql.TokenKind;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.proof.EpochBounds;
import dev.fencing.sql.proof.TermParser;
import dev.fencing.sql.syntax.clauses.BooleanExpression;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The set of rows in which an assignment such as {@code total = IF(epoch < :epoch, :total, total)} changes its column.
 * It is used to check that a MySQL upsert stores the new epoch in every row in which it changes another column.
 *
 * @param steps the IF or CASE conditions that select the rows, normalised so that equal conditions have equal text
 * @param everyOlderRow whether the set includes every row with an older, non-null epoch
 */
record AffectedRows(List<String> steps, boolean everyOlderRow) {

    AffectedRows {
        steps = List.copyOf(steps);
    }

    /** Returns the set of all rows. */
    static AffectedRows everywhere() {
        return new AffectedRows(List.of(), true);
    }

    /**
     * Returns the rows of this set that {@code epoch = GREATEST(epoch, value)} changes: those whose epoch is less than
     * the value.
     *
     * @param bounded whether the conditions that select this set compare the epoch with the same value
     */
    AffectedRows olderThan(Tokens value, boolean bounded) {
        List<String> longer = new ArrayList<>(steps);
        longer.add("GREATEST " + value.asWritten());
        return new AffectedRows(longer, steps.isEmpty() || (everyOlderRow && bounded));
    }

    /**
     * Returns those of these rows for which an IF or CASE condition is true.
     *
     * @param version how many earlier assignments may have changed a column that the condition reads; the same
     *     condition may select other rows after each of them
     */
    AffectedRows where(Tokens condition, long version) {
        return step(version + " ", condition);
    }

    /** Like {@link #where}, but returns the rows for which the condition is false or NULL. */
    AffectedRows whereNot(Tokens condition, long version) {
        return step(version + " NOT ", condition);
    }

    /**
     * Whether this set of rows is known to include every row of {@code other}.
     *
     * @param known what is known about the epoch of the rows in {@code other}; the caller has proved that none is newer
     *     than the claim's epoch
     */
    boolean covers(AffectedRows other, EpochBounds known) {
        return steps.equals(other.steps) || steps.isEmpty() || (everyOlderRow && known.isNotNull());
    }

    private AffectedRows step(String prefix, Tokens condition) {
        Tokens inner = TermParser.withoutParentheses(condition);
        List<String> longer = new ArrayList<>(steps);
        longer.add(prefix
                + inner.list().stream()
                        .map(token -> token.kind() + ":" + token.lowerCase())
                        .collect(Collectors.joining(" ")));
        return new AffectedRows(longer, steps.isEmpty() && isOneComparison(inner));
    }

    /**
     * Whether the condition is a single inequality, such as {@code epoch < :epoch}. An epoch predicate of that form has
     * no further test, so it matches every row with an older epoch.
     */
    private static boolean isOneComparison(Tokens condition) {
        return !condition.has(TokenKind.HOLE)
                && BooleanExpression.of(condition, true) instanceof BooleanExpression.Comparison comparison
                && comparison.operator() != BooleanExpression.Operator.EQUAL
                && comparison.operator() != BooleanExpression.Operator.DIFFERENT;
    }
}
