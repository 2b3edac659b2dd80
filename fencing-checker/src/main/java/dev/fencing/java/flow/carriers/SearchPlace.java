package dev.fencing.java.flow.carriers;

import dev.fencing.java.program.resolve.ProgramIndex.KnownField;
import dev.fencing.java.program.resolve.StaticType;
import dev.fencing.java.syntax.tree.Expression;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One occurrence of an expression in a frame. */
record SearchPlace(SearchFrame frame, Expression at) {

    SearchPlace to(Expression other) {
        return frame.at(other);
    }

    StaticType type() {
        return frame.body().type(at);
    }

    /** Returns the call that this call, object creation or method reference makes. */
    Expression.Call call() {
        return frame.syntax().asCall(at);
    }

    SearchPlace receiver() {
        return to(frame.body().receiver(at));
    }

    Stream<SearchPlace> arguments() {
        return call().arguments().stream().map(this::to);
    }

    /** Returns the field that it names, directly or through a generated accessor. */
    Optional<KnownField> field() {
        return frame.body().field(at);
    }

    // Comparing trees by value would take as long as they are large.
    @SuppressWarnings("ReferenceEquality")
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof SearchPlace that && at == that.at && frame.equals(that.frame);
    }

    @Override
    public int hashCode() {
        return 31 * frame.hashCode() + at.span().hashCode();
    }
}
