package dev.fencing.code.results;

import dev.fencing.code.library.QueryResults;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.Statement;
import dev.fencing.code.tree.Trees;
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
        if (!(byIndex || QueryResults.requiresRow(call.name())) || Exceptions.isGuarded(path.rejection.body, call)) {
            return Optional.empty();
        }
        return call.arguments().stream()
                .flatMap(supplier -> supplier instanceof Expression.Reference reference
                        ? Stream.of(Trees.nameOf(reference.target()))
                        : Trees.find(supplier, Expression.New.class).map(Expression.New::type))
                .map(Exceptions::simpleName)
                .findFirst()
                .or(() -> Optional.of(Exceptions.UNNAMED));
    }

    /** Returns the value of the call, if it follows from the absence of rows. */
    Optional<Fact> valueOf(Expression.Call call) {
        if (QueryResults.staysEmpty(call.name())) {
            return Optional.of(Fact.NO_ROWS);
        }
        return Optional.ofNullable(
                switch (call.name()) {
                    case "isEmpty" -> Fact.OPAQUE.with(true);
                    case "isPresent" -> Fact.FALSE;
                    case "size" -> Fact.ZERO_ROWS;
                    // A loop over the rows expects that there may be none.
                    case "next" -> isLoopCondition(call) ? null : Fact.FALSE;
                    case "orElse" ->
                        call.arguments().stream().anyMatch(each -> Trees.isLiteral(each, "null")) ? Fact.NULL : null;
                    default -> null;
                });
    }

    private boolean isLoopCondition(Expression.Call call) {
        return Trees.find(path.rejection.body, Statement.Loop.class)
                .flatMap(loop -> loop.condition().stream())
                .anyMatch(condition -> condition.span().contains(call.span()));
    }
}
