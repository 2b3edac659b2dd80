package dev.fencing.java.values.strings;

import dev.fencing.java.budget.Budget;
import dev.fencing.java.values.strings.TextExpression.Joined;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Finds what was appended to a string expression. */
final class Growth {

    private Growth() {}

    /**
     * Returns what {@code after} appends to {@code before}, which must be its prefix by identity, not only by value.
     */
    // Comparing by value would recurse once per piece, and mistake an equal string for a prefix.
    @SuppressWarnings("ReferenceEquality")
    static Optional<TextExpression> between(TextExpression before, TextExpression after) {
        Deque<TextExpression> appended = new ArrayDeque<>();
        TextExpression at = after;
        while (at != before) {
            if (!(at instanceof Joined joined)) {
                return Optional.empty();
            }
            Budget.spend(1);
            appended.push(joined.right());
            at = joined.left();
        }
        TextExpression delta = new TextExpression.Nothing();
        for (TextExpression part : appended) {
            delta = delta.then(part);
        }
        return Optional.of(delta);
    }

    /** Returns the longest shared prefix of two expressions, in time proportional to what they append to it. */
    static Optional<TextExpression> commonPrefix(TextExpression one, TextExpression other) {
        Set<TextExpression> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        Deque<TextExpression> pending = new ArrayDeque<>(List.of(one, other));
        while (!pending.isEmpty()) {
            TextExpression next = pending.removeFirst();
            Budget.spend(1);
            if (!seen.add(next)) {
                return Optional.of(next);
            }
            if (next instanceof Joined joined) {
                pending.addLast(joined.left());
            }
        }
        return Optional.empty();
    }
}
