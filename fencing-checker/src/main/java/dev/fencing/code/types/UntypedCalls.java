package dev.fencing.code.types;

import dev.fencing.code.library.Libraries;
import dev.fencing.code.library.Operation;
import dev.fencing.code.models.mapping.StoredRecords;
import dev.fencing.code.scope.BodySyntax;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.Statement;
import dev.fencing.code.tree.Trees;
import java.util.List;
import java.util.stream.Stream;

/** Guesses the calls of jOOQ whose receiver has no known type, so that their writes are not missed. */
record UntypedCalls(BodyTypes types) {

    List<Operation> operations(Expression.Call call) {
        if (call.receiver().isEmpty()) {
            return List.of();
        }
        if (call.arguments().isEmpty()) {
            List<Operation> writes = Libraries.ALL.operations(StoredRecords.ANY, call.name());
            return !writes.isEmpty() && mayBeRecord(call) ? writes : List.of();
        }
        List<Operation> writes = StoredRecords.writesOfContext(call.name());
        return !writes.isEmpty()
                        && (StoredRecords.identifiesContext(call.name())
                                || isGenerated(call.arguments().get(0)))
                ? writes
                : List.of();
    }

    /** Many libraries have {@code delete()} or {@code update()}, so these need a table or record as their origin. */
    private boolean mayBeRecord(Expression.Call call) {
        return StoredRecords.isImportedBy(types.member().in().file())
                && (call.name().equals("store") || origins(types.receiver(call)).anyMatch(this::isGenerated));
    }

    /** Returns the receivers and arguments that a value is made from, or whose elements a lambda receives in it. */
    private Stream<Expression> origins(Expression value) {
        BodySyntax syntax = types.syntax();
        Stream<Expression> outer = syntax.chain(value)
                .flatMap(each -> syntax.variable(each).stream())
                .flatMap(variable -> syntax.container(variable.declaration()).stream())
                .flatMap(container -> container instanceof Expression.Lambda lambda
                        ? syntax.consumer(lambda).flatMap(Expression.Call::receiver).stream()
                        : container instanceof Statement.Loop loop ? loop.over().stream() : Stream.empty());
        return Stream.concat(Stream.of(value), outer)
                .flatMap(syntax::chain)
                .flatMap(each -> each instanceof Expression.Call step
                        ? Stream.concat(Stream.of(each), step.arguments().stream())
                        : Stream.of(each));
    }

    /** Whether an expression is a table constant, or holds records. */
    private boolean isGenerated(Expression value) {
        if (Trees.nameOf(value).matches("\\p{Lu}[\\p{Lu}\\p{Digit}_]*")) {
            return types.owners(value).stream().anyMatch(StoredRecords::isGenerated);
        }
        return StoredRecords.isOne(types.type(value).content().name(), types.module)
                && StoredRecords.isImportedBy(types.member().in().file());
    }
}
