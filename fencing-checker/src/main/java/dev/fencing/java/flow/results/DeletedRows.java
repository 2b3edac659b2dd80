package dev.fencing.java.flow.results;

import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Span;
import java.util.Optional;

/** Knows the conditions of one body that test whether the row of a write has been deleted. */
@FunctionalInterface
public interface DeletedRows {
    DeletedRows NONE = (write, condition) -> Optional.empty();

    /** Returns the value of such a condition after the row has refused the write. Empty for any other condition. */
    Optional<Boolean> afterRefusal(Span write, Expression condition);
}
