package dev.fencing.text;

import dev.fencing.budget.Budget;
import dev.fencing.text.TextExpression.Joined;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** What was appended to a text. */
final class Growth {

    private Growth() {}

    /** The part of {@code after} behind {@code before}, which must be the very same text and not one that equals it. */
    // Comparing by value would walk texts as deep as they are long, and find growth where there is none.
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

    /** Returns the longest text from which both have grown, in time proportional to what they appended. */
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
