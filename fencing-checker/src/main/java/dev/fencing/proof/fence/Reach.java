package dev.fencing.proof.fence;

import dev.fencing.proof.EpochBounds;
import dev.fencing.proof.TermParser;
import dev.fencing.sql.Token;
import dev.fencing.sql.TokenKind;
import dev.fencing.sql.Tokens;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * The set of rows in which a conditional assignment changes its column. It is used to check that the epoch changes in
 * every row in which another column does.
 *
 * @param steps the enclosing conditions, normalised so that equal conditions have equal text
 * @param everyOlderRow whether the set includes every row with an older, non-null epoch
 */
record Reach(List<String> steps, boolean everyOlderRow) {

    Reach {
        steps = List.copyOf(steps);
    }

    /** Returns the set of all rows. */
    static Reach everywhere() {
        return new Reach(List.of(), true);
    }

    /** Returns the rows that {@code GREATEST(epoch, value)} changes. */
    static Reach ofNewer(Tokens value) {
        return new Reach(List.of("GREATEST " + value.asWritten()), true);
    }

    /** Returns the subset in which the condition is true. */
    Reach where(Tokens condition) {
        return step("", condition);
    }

    /** Returns the subset in which the condition is false or NULL. */
    Reach whereNot(Tokens condition) {
        return step("NOT ", condition);
    }

    /**
     * Whether this set includes every row of {@code other}.
     *
     * @param known the facts about the other rows, whose epoch is at most the claim's
     */
    boolean covers(Reach other, EpochBounds known) {
        return steps.equals(other.steps) || steps.isEmpty() || (everyOlderRow && known.isNotNull());
    }

    private Reach step(String negation, Tokens condition) {
        Tokens inner = TermParser.withoutParentheses(condition);
        List<String> longer = new ArrayList<>(steps);
        longer.add(negation
                + inner.list().stream()
                        .map(token -> token.kind() + ":" + token.value().toLowerCase(Locale.ROOT))
                        .collect(Collectors.joining(" ")));
        return new Reach(longer, steps.isEmpty() && isOneComparison(inner));
    }

    /** Whether the condition is a single inequality. If that is an epoch predicate, it holds for every older epoch. */
    private static boolean isOneComparison(Tokens condition) {
        List<String> comparisons = List.of("<", "<=", ">", ">=");
        return condition.list().stream()
                                .filter(t -> comparisons.stream().anyMatch(t::is))
                                .count()
                        == 1
                && condition.list().stream().noneMatch(Reach::isConnective);
    }

    private static boolean isConnective(Token token) {
        List<String> connectives = List.of("AND", "OR", "NOT", "XOR", "&&", "||", "!", "CASE", "IF", "BETWEEN", "IS");
        return token.kind() == TokenKind.HOLE || connectives.stream().anyMatch(token::is);
    }
}
