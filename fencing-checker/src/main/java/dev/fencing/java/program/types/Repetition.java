package dev.fencing.java.program.types;

import dev.fencing.java.libraries.CallbackUse;
import dev.fencing.java.libraries.Operation;
import dev.fencing.java.libraries.QueryResults;
import dev.fencing.java.libraries.TransactionApis;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.scope.LocalVariable;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Parameter;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.syntax.tree.Statement;
import dev.fencing.java.syntax.tree.Trees;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Decides whether one value may be used several times at one place. */
record Repetition(BodyTypes types) {

    /**
     * Whether a loop, or a callback that may run many times, is around a use and not around its value.
     * {@code exceptInBatch} leaves out the loops and callbacks that pass over a collection.
     */
    boolean repeats(Expression use, Expression value, boolean exceptInBatch) {
        BodySyntax syntax = types.syntax();
        Span made = syntax.variable(value).map(LocalVariable::span).orElse(value.span());
        Stream<Span> closures = syntax.enclosingClosures(use)
                .filter(closure -> !runsOnce(closure))
                .filter(closure ->
                        !exceptInBatch || syntax.consumer(closure).stream().noneMatch(this::usesCollection))
                .map(Expression::span);
        return Stream.concat(loops(use, loop -> !(exceptInBatch && isOverCollection(loop))), closures)
                .anyMatch(around -> around.contains(use.span()) && !around.contains(made));
    }

    /** Returns the calls by which the sources run a closure that is passed to them; nothing if it may go elsewhere. */
    Optional<List<Mention>> invocations(Expression closure) {
        Optional<Expression.Call> call =
                types.syntax().consumer(closure).filter(each -> !each.name().equals(BodySyntax.CONSTRUCTOR));
        List<Member> bodies = call.flatMap(types.callees()::of)
                .map(Lambdas.of(types.module)::allBodies)
                .orElse(List.of());
        List<Mention> found = new ArrayList<>();
        for (Member helper : bodies) {
            int position = BodySyntax.position(call.orElseThrow().arguments(), closure);
            List<Parameter> parameters = helper.method().parameters();
            // Advice, such as a retry, may run the helper again.
            if (position >= parameters.size()
                    || parameters.get(position).many()
                    || helper.method().annotations().stream()
                            .anyMatch(each -> !each.is("Override") && !each.is(TransactionApis.ANNOTATION))) {
                return Optional.empty();
            }
            BodyTypes inside = BodyTypes.in(types.module, helper);
            for (Expression use : inside.syntax().uses(parameters.get(position))) {
                if (!(inside.syntax().parent(use).orElse(null) instanceof Expression.Call run)
                        || inside.syntax().consumer(use).isPresent()
                        || !Lambdas.of(types.module).isInvocation(inside, run)) {
                    return Optional.empty();
                }
                found.add(new Mention(helper, run));
            }
        }
        return Optional.of(found).filter(all -> !all.isEmpty());
    }

    private boolean isOverCollection(Statement.Loop loop) {
        return loop.over().isPresent()
                || loop.condition().filter(this::usesCollection).isPresent();
    }

    private boolean usesCollection(Expression code) {
        return Trees.children(code).stream()
                .anyMatch(each -> each instanceof Expression operand
                        && !Trees.isFunction(operand)
                        && (types.type(operand).isContainer() || usesCollection(operand)));
    }

    private boolean runsOnce(Expression closure) {
        return libraryRunsOnce(closure)
                || invocations(closure)
                        .filter(all -> all.size() == 1)
                        .map(all -> all.get(0))
                        .filter(run -> new Repetition(BodyTypes.in(types.module, run.member())).isReachedOnce(run.at()))
                        .isPresent();
    }

    private boolean isReachedOnce(Expression code) {
        return loops(code, any -> true).noneMatch(loop -> loop.contains(code.span()))
                && types.syntax().enclosingClosures(code).allMatch(this::libraryRunsOnce);
    }

    private boolean libraryRunsOnce(Expression closure) {
        return types.syntax()
                .consumer(closure)
                .filter(call -> CallbackUse.runsOnce(call.name())
                        || (types.callees().receiverType(call).equals("java.util.Optional") && !types.isStatic(call))
                        || preparesStatement(call, closure))
                .isPresent();
    }

    /** In {@code query(sql, setter, mapper)}, only the last callback runs for each row. */
    private boolean preparesStatement(Expression.Call call, Expression closure) {
        boolean isLast = BodySyntax.position(call.arguments(), closure)
                == call.arguments().size() - 1;
        return closure instanceof Expression.Lambda lambda
                && lambda.parameters().size() == 1
                && !QueryResults.bindsEach(call.name())
                && types.callees().operations(call).stream()
                        .anyMatch(each -> each instanceof Operation.Runs runs
                                && (runs.outcome() == Operation.Outcome.COUNT
                                        || (!isLast
                                                && Lambdas.isClosure(call.arguments()
                                                        .get(call.arguments().size() - 1)))));
    }

    /**
     * The initializer of a "for" loop runs once, so its body counts by itself too. The list of a for-each loop is
     * computed once.
     */
    private Stream<Span> loops(Expression use, Predicate<Statement.Loop> wanted) {
        return types.syntax()
                .nodes(Statement.Loop.class)
                .filter(wanted)
                .filter(loop -> loop.over()
                        .filter(list -> list.span().contains(use.span()))
                        .isEmpty())
                .flatMap(loop -> Stream.of(loop.span(), loop.body().span()));
    }
}
