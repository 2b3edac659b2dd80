package dev.fencing.java.flow.results;

import dev.fencing.java.libraries.EmptyRows;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.types.Exceptions;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Statement;
import dev.fencing.java.syntax.tree.Trees;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Evaluates calls on the rows that a rejected write returns, of which there are none. */
record EmptyResults(PathState path) {

    /** Whether the call creates an empty optional or collection. */
    static boolean creates(Expression.Call call) {
        String owner = call.receiver().map(Trees::nameOf).orElse("");
        return call.arguments().isEmpty()
                && Set.of("Optional.empty", "List.of", "Collections.emptyList").contains(owner + "." + call.name());
    }

    /** Returns the exception that the call throws, unless a handler in this body may know one of its supertypes. */
    Optional<String> thrownBy(Expression.Call call) {
        boolean byIndex = call.name().equals("get") && call.arguments().size() == 1;
        if (!(byIndex || EmptyRows.requiresRow(call.name())) || Exceptions.isGuarded(path.rejection.body, call)) {
            return Optional.empty();
        }
        return call.arguments().stream()
                .flatMap(supplier -> supplier instanceof Expression.Reference reference
                        ? Stream.of(Trees.nameOf(reference.target()))
                        : Trees.find(supplier, Expression.New.class).map(Expression.New::type))
                .map(Names::simple)
                .findFirst()
                .or(() -> Optional.of(Exceptions.UNNAMED));
    }

    /** Returns the value of the call, if it follows from the absence of rows. */
    Optional<RejectionFact> valueOf(Expression.Call call) {
        return Optional.ofNullable(
                switch (EmptyRows.answer(call.name())) {
                    // The callback of a filter or flatMap may test the result, which CallTransfer follows.
                    case EMPTY -> EmptyRows.staysEmpty(call.name()) ? RejectionFact.NO_ROWS : null;
                    case TRUE -> RejectionFact.OPAQUE.with(true);
                    case FALSE -> call.name().equals("isPresent") ? RejectionFact.FALSE : null;
                    case ZERO -> RejectionFact.ZERO_ROWS;
                    case ITS_ARGUMENT ->
                        call.arguments().stream().anyMatch(each -> Trees.isLiteral(each, "null"))
                                ? RejectionFact.NULL
                                : null;
                    // A loop over the rows expects that there may be none.
                    case UNKNOWN -> call.name().equals("next") && !isLoopCondition(call) ? RejectionFact.FALSE : null;
                });
    }

    private boolean isLoopCondition(Expression.Call call) {
        return Trees.find(path.rejection.body, Statement.Loop.class)
                .flatMap(loop -> loop.condition().stream())
                .anyMatch(condition -> condition.span().contains(call.span()));
    }
}
