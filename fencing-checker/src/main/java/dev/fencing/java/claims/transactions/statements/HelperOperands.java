package dev.fencing.java.claims.transactions.statements;

import dev.fencing.java.claims.transactions.state.Frame;
import dev.fencing.java.claims.transactions.state.Identity;
import dev.fencing.java.claims.transactions.state.State;
import dev.fencing.java.flow.models.builders.QueryBuilderModel;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.scope.SourceText;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Parameter;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.values.SqlUse;
import dev.fencing.sqlrules.check.StatementRole;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds a value that is bound in one method, as the method that executes the statement sees it. */
record HelperOperands(CallGraph graph, MethodState body) {

    /** @param argument the operand that holds the value, unless a parameter does */
    record Operand(Function<Frame, State.Slot> slot, Optional<Span> argument, List<Identity.Step> properties) {}

    Optional<Operand> of(StatementRole.Bind bind, SqlUse.Bound bound) {
        List<Optional<Operand>> all = Stream.concat(
                        fromCaller(bound).map(Optional::of),
                        body.inlined().entrySet().stream()
                                .filter(each -> each.getKey() instanceof Expression.Call)
                                .flatMap(each ->
                                        inHelper((Expression.Call) each.getKey(), each.getValue(), bind, bound)))
                .toList();
        return all.size() == 1 && bound.exact() ? all.get(0) : Optional.empty();
    }

    /** A value that a caller has passed is known by that argument. */
    private Stream<Operand> fromCaller(SqlUse.Bound bound) {
        Member member = body.types().member();
        BodySyntax syntax = graph.body(member).syntax();
        List<Parameter> parameters = member.method().parameters();
        return IntStream.range(0, parameters.size())
                .filter(i -> member.method().isPrivate()
                        && graph.arguments(member, i)
                                .anyMatch(each -> each.at().span().equals(bound.at())))
                .mapToObj(parameters::get)
                .filter(each -> !syntax.isReassigned(each) && !each.many())
                .map(each -> new Operand(frame -> frame.slot(syntax.declaredBy(each)), Optional.empty(), List.of()));
    }

    /** A helper that adds a condition may bind a property of one of its parameters, as in {@code job.id()}. */
    private Stream<Optional<Operand>> inHelper(
            Expression.Call call, MethodState helper, StatementRole.Bind bind, SqlUse.Bound bound) {
        TypedBody typed = graph.body(helper.types().member());
        return typed.syntax().calls().stream()
                .flatMap(step -> step.arguments().stream())
                .filter(value -> helper.seen(value.span()).equals(bound.at())
                        && QueryBuilderModel.parameter(SourceText.compact(helper.file(), value.span()))
                                .equals(bind.name()))
                .map(value -> property(call, typed, value));
    }

    private Optional<Operand> property(Expression.Call call, TypedBody helper, Expression value) {
        Optional<Expression> object =
                value instanceof Expression.Call getter && getter.arguments().isEmpty()
                        ? getter.receiver()
                        : value instanceof Expression.Select field ? Optional.of(field.target()) : Optional.empty();
        int position = object.filter(each -> !helper.syntax().isReassigned(each))
                .map(each -> graph.parameter(new Mention(helper.member(), each)))
                .orElse(-1);
        if (position < 0
                || call.arguments().size()
                        != helper.member().method().parameters().size()) {
            return Optional.empty();
        }
        Span argument = call.arguments().get(position).span();
        return (value instanceof Expression.Call getter ? helper.returnedField(getter) : helper.field(value))
                .map(field -> new Operand(
                        frame -> frame.slot(argument), Optional.of(argument), List.of(Identity.Step.of(field))));
    }
}
