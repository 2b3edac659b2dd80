package dev.fencing.java.jobs.summaries;

import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.scope.LocalVariable;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Span;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * A value by which a statement selects its row. Two are equal only if they are the same value, provided that no code
 * between the statements changes their variable.
 *
 * @param variable the local variable or parameter; empty for a literal
 * @param path the fields that lead from it to the value, or the literal
 */
public record KeyValue(Optional<LocalVariable> variable, String path) {

    static KeyValue literal(String text) {
        return new KeyValue(Optional.empty(), text);
    }

    static KeyValue of(LocalVariable variable) {
        return new KeyValue(Optional.of(variable), "");
    }

    public static Optional<KeyValue> of(TypedBody body, Expression value) {
        Optional<LocalVariable> variable = body.syntax().variable(value);
        if (variable.isPresent()) {
            return variable.map(KeyValue::of);
        } else if (value instanceof Expression.Text text) {
            return Optional.of(literal("'" + text.text().text()));
        } else if (value instanceof Expression.Value number) {
            return Optional.of(literal(number.asWritten().replace("L", "")));
        } else if (value instanceof Expression.Select field) {
            return of(body, field.target()).map(owner -> owner.then("." + field.name()));
        } else if (value instanceof Expression.Call getter && getter.arguments().isEmpty()) {
            return body.returnedField(getter)
                    .flatMap(field -> getter.receiver()
                            .flatMap(owner -> of(body, owner))
                            .map(owner -> owner.then("." + field.field().name())));
        }
        return Optional.empty();
    }

    /** Returns a callee's value as its caller knows it. */
    Optional<KeyValue> at(TypedBody caller, Expression.Call call, TypedBody callee) {
        if (variable.isEmpty()) {
            return Optional.of(this);
        }
        int position = callee.member().positionOf(variable.get());
        return position >= 0
                        && position < call.arguments().size()
                        && isKeptIn(callee, callee.member().method().span(), List.of())
                ? of(caller, call.arguments().get(position)).map(argument -> argument.then(path))
                : Optional.empty();
    }

    /** Whether some code leaves the value as it is. Only the calls that have been followed may be given its object. */
    boolean isKeptIn(TypedBody body, Span code, List<Expression> followed) {
        BodySyntax syntax = body.syntax();
        Predicate<Expression> keepsFields = access -> followed.contains(access)
                || (of(body, access).isPresent() && syntax.change(access).isEmpty());
        return variable.stream()
                .flatMap(each -> syntax.uses(each.declaration()).stream())
                .filter(use -> code.contains(use.span()))
                .allMatch(use -> syntax.change(use).isEmpty()
                        && (path.isEmpty()
                                || syntax.parent(use).filter(keepsFields).isPresent()));
    }

    public KeyValue then(String fields) {
        return new KeyValue(variable, path + fields);
    }
}
