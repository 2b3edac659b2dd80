package dev.fencing.java.claims.transactions.state;

import dev.fencing.java.syntax.tree.Expression;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A lambda, a method reference, or the only method of an anonymous class, whose every use is seen.
 *
 * @param receiver the object of a bound method reference
 */
public record TrackedClosure(Expression code, Frame definedIn, Optional<TrackedValue> receiver) {

    public int parameters() {
        return code instanceof Expression.Lambda lambda
                ? lambda.parameters().size()
                : code instanceof Expression.New created
                        ? created.body().orElseThrow().methods().stream()
                                .mapToInt(method -> method.parameters().size())
                                .max()
                                .orElse(0)
                        : -1;
    }

    /** Paths that meet have the same closure in a variable, and must not lose it. */
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof TrackedClosure that
                && code.span().equals(that.code.span())
                && definedIn.call().id() == that.definedIn.call().id();
    }

    @Override
    public int hashCode() {
        return code.span().hashCode();
    }
}
