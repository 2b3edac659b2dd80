package dev.fencing.java.flow.evaluation;

import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Statement;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.java.values.Sequences;
import dev.fencing.java.values.Value;
import java.util.List;
import java.util.Optional;

/**
 * Finds the loops that bind a known array or list element by element, as in {@code statement.setObject(i + 1,
 * values[i])}. They are unrolled, so that each value keeps its position.
 */
record BindingLoops(MethodState body, ExpressionEvaluator evaluator) {

    private static final int MAX_ITERATIONS = 32;

    /** Returns the element of each iteration; none if they are unknown or the loop binds nothing. */
    List<Value> elements(Statement.Loop loop) {
        Optional<Expression> all = loop.over().or(() -> loop.condition().flatMap(this::countedTo));
        List<Value> values = all.map(body.variables()::valueOf)
                .filter(Value.Row.class::isInstance)
                .map(row -> ((Value.Row) row).elements())
                .filter(elements ->
                        elements.size() <= MAX_ITERATIONS && elements.stream().noneMatch(Sequences::isRow))
                .orElse(List.of());
        if (values.isEmpty() || !binds(loop) || !runsToEnd(loop)) {
            return List.of();
        }
        all.ifPresent(evaluator::read);
        return values;
    }

    private boolean binds(Statement.Loop loop) {
        return Trees.find(loop.body(), Expression.Call.class)
                .anyMatch(
                        call -> call.receiver().map(body.variables()::valueOf).orElse(null) instanceof Value.Prepared);
    }

    /** The array or list whose end a count from zero goes to. */
    private Optional<Expression> countedTo(Expression condition) {
        if (!(condition instanceof Expression.Operation operation)
                || !operation.operator().equals("<")
                || !body.variables()
                        .valueOf(operation.operands().get(0))
                        .number()
                        .equals(Optional.of(0))) {
            return Optional.empty();
        }
        Expression end = operation.operands().get(1);
        if (end instanceof Expression.Select select && select.name().equals("length")) {
            return Optional.of(select.target());
        }
        return end instanceof Expression.Call call && call.name().equals("size") ? call.receiver() : Optional.empty();
    }

    private static boolean runsToEnd(Statement.Loop loop) {

        return loop.conditionFirst()
                && Trees.find(loop.body(), Statement.class)
                        .noneMatch(each -> each instanceof Statement.Leave || each instanceof Statement.Return);
    }
}
