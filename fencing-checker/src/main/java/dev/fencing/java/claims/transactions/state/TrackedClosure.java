package dev.fencing.code.commit.state;

import dev.fencing.code.tree.Expression;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A lambda, a method reference, or the only method of an anonymous class, whose every use is seen.
 *
 * @param receiver the object of a bound method reference
 */
public record Closure(Expression code, Frame definedIn, Optional<Tracked> receiver) {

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
        return other instanceof Closure that
                && code.span().equals(that.code.span())
                && definedIn.call().id() == that.definedIn.call().id();
    }

    @Override
    public int hashCode() {
        return code.span().hashCode();
    }
}
