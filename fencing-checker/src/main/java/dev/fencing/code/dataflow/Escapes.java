package dev.fencing.code.dataflow;

import dev.fencing.code.state.MethodState;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.Span;
import dev.fencing.code.value.NamedValues;
import dev.fencing.code.value.Sequences;
import dev.fencing.code.value.SqlUse;
import dev.fencing.code.value.StatementParts;
import dev.fencing.code.value.Value;
import dev.fencing.rule.Bindings.Source;
import dev.fencing.text.TextExpression;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Withdraws what is proved about a mutable object when code that is not evaluated can reach it. */
record Escapes(MethodState body) {
    /** Accounts for code that may change the object now. */
    void pass(Value value, Span at) {
        if (value instanceof Value.Text text) {
            text.update(new Value.Text(text.text().then(new TextExpression.Incomplete())));
        } else if (value instanceof Value.StringList list) {
            list.update(
                    new Value.StringList(list.text().then(new TextExpression.Incomplete()), List.of(), list.around()));
        } else if (value instanceof Value.Clauses builder) {
            builder.update(new Value.Clauses(builder.clauses().unknown(), List.of()));
        } else if (value instanceof Value.Prepared statement) {
            statement.uses().forEach(use -> use.rebinding().escape());
        } else if (value instanceof Value.Building builder) {
            builder.change(StatementParts::widen);
        } else if (Sequences.mayHoldClaim(value)) {
            value.update(Value.unknown());
        }
        entries(value)
                .ifPresent(entries ->
                        entries.mayReplace(name -> true, new SqlUse.Bound(new Source.Unknown(), body.seen(at))));
    }

    /** Accounts for a field or closure through which the object may change at any later time. */
    void share(Value value, Span at) {
        pass(value, at);
        if (value instanceof Value.Prepared statement) {
            statement.uses().forEach(use -> use.rebinding().share());
        }
        entries(value).ifPresent(NamedValues::share);
    }

    /**
     * Returns the arguments that are objects. The value of a closure is its result, which the callee does not have yet.
     */
    Stream<Value> objects(List<Expression> arguments, List<Value> values) {
        return IntStream.range(0, values.size())
                .filter(i -> {
                    Expression argument =
                            body.types().syntax().initialValue(arguments.get(i)).orElse(arguments.get(i));
                    return !(argument instanceof Expression.Lambda || argument instanceof Expression.Reference);
                })
                .mapToObj(i -> values.get(i).current());
    }

    static Optional<NamedValues> entries(Value value) {
        return Optional.ofNullable(
                value instanceof Value.Named map
                        ? map.values()
                        : value instanceof Value.Bean bean ? bean.values() : null);
    }
}
