package dev.fencing.java.flow.models.mybatis;

import dev.fencing.java.flow.models.spi.Evaluator;
import dev.fencing.java.flow.models.spi.LibraryModel;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.libraries.MyBatis;
import dev.fencing.java.libraries.Operation;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.java.values.Clauses;
import dev.fencing.java.values.Value;
import dev.fencing.java.values.Variable;
import dev.fencing.java.values.strings.TextExpression;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Models the {@code SQL} builder of MyBatis. */
public record SqlBuilderModel(MethodState body, Evaluator evaluator) implements LibraryModel {

    @Override
    public Optional<Value> onValue(Expression.Call call, Value receiver, Optional<String> owner) {
        return receiver instanceof Value.Clauses clauses ? Optional.of(on(call, clauses)) : Optional.empty();
    }

    @Override
    public Optional<Value> onCall(Expression.Call call, Optional<String> owner, List<Operation> operations) {
        return onItself(call).or(() -> begins(call, operations));
    }

    @Override
    public Optional<Value> onNew(Expression.New made, String type, List<Operation> operations) {
        return operations.stream().anyMatch(Operation.BeginsClauses.class::isInstance)
                ? Optional.of(made(made))
                : Optional.empty();
    }

    /** Evaluates {@code new SQL()}, including the initializers of an anonymous subclass. */
    Value made(Expression.New made) {
        made.arguments().forEach(evaluator::read);
        Value.Clauses begun = new Value.Clauses(new Clauses(made.span()), List.of());
        if (made.body().isEmpty()) {
            return begun;
        }
        body.variables().open();
        Variable itself = body.variables().declare(made, "this", body.qualified(made.type()), made.span());
        itself.set(evaluator.kept(begun, itself));
        evaluator.closures().inner(made.body().get(), Optional.empty());
        Value built = itself.value().in(List.of());
        body.variables().close(Variable::read);
        return built;
    }

    /** A call without a receiver in such a class's own initializer. */
    Optional<Value> onItself(Expression.Call call) {
        if (call.receiver().isPresent() || MyBatis.step(call.name()).isEmpty()) {
            return Optional.empty();
        }
        return Stream.iterate(
                        Optional.<Object>of(call), Optional::isPresent, node -> node.flatMap(body.syntax()::container))
                .flatMap(node ->
                        node.filter(Expression.New.class::isInstance).flatMap(body.variables()::declaredBy).stream())
                .findFirst()
                .map(Variable::value)
                .filter(Value.Clauses.class::isInstance)
                .map(value -> on(call, (Value.Clauses) value));
    }

    /** Starts tracking a builder of unknown origin, such as a parameter. */
    Optional<Value> begins(Expression.Call call, List<Operation> operations) {
        if (operations.stream().noneMatch(Operation.AddsClause.class::isInstance)) {
            return Optional.empty();
        }
        Optional<Variable> variable = call.receiver().flatMap(body.variables()::find);
        Value begun = new Value.Clauses(new Clauses(call.span()), List.of());
        variable.ifPresent(each -> each.set(evaluator.kept(begun, each)));
        return Optional.of(
                on(call, (Value.Clauses) variable.map(Variable::value).orElse(begun)));
    }

    Value on(Expression.Call call, Value.Clauses before) {
        List<Operation> steps = MyBatis.step(call.name());
        Clauses clauses = before.clauses();
        for (Operation step : steps) {
            if (step instanceof Operation.AddsClause adds) {
                Span where = call.arguments().isEmpty()
                        ? call.span()
                        : call.arguments().get(0).span();
                return changed(before, clauses.with(adds.clause(), parts(call.arguments()), where));
            } else if (step instanceof Operation.EndsGroup ends) {
                return changed(before, clauses.group(ends.joiner()));
            } else if (step instanceof Operation.BeginsRow) {
                return changed(before, clauses.nextRow());
            } else if (step instanceof Operation.Renders) {
                return new Value.Text(clauses.text());
            } else if (step instanceof Operation.NoEffect) {
                call.arguments().forEach(evaluator::read);
                return before;
            }
        }
        call.arguments().forEach(evaluator::read);
        return changed(before, clauses.unknown());
    }

    private Value changed(Value.Clauses before, Clauses after) {
        return before.update(new Value.Clauses(after, List.of()));
    }

    private List<TextExpression> parts(List<Expression> arguments) {
        return arguments.stream()
                .flatMap(each -> Trees.elements(each).stream())
                .map(evaluator::text)
                .toList();
    }
}
