package dev.fencing.java.flow.evaluation;

import dev.fencing.finding.Provenance;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.values.Callee;
import dev.fencing.java.values.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Checks the builders and withers that Lombok generates for a component marked {@code @FencingEpoch}, in a claim
 * method, whose result is believed.
 */
record GeneratedSetters(MethodState body, ExpressionEvaluator evaluator) {
    void check(Expression.Call call, Optional<Callee> callee, List<Value> values) {
        if (!body.place().claims()) {
            return;
        }
        if (call.name().equals("build")) {
            call.receiver()
                    .flatMap(body.types()::builtBy)
                    .flatMap(body.module()::signature)
                    .ifPresent(type -> checkComplete(call, type));
        } else if (values.size() == 1
                && callee.filter(known -> !known.epochs().isEmpty()).isEmpty()) {
            Expression argument = call.arguments().get(0);
            call.receiver()
                    .flatMap(receiver -> body.types()
                            .builtBy(receiver)
                            .or(() -> body.types()
                                    .of(receiver)
                                    .filter(any -> call.name().startsWith("with"))))
                    .filter(type -> EpochFields.of(body.module()).holdsEpoch(type, Names.property(call.name())))
                    .ifPresent(type ->
                            body.passEpoch(call.name(), argument.span(), evaluator.origin(values.get(0), argument)));
        }
    }

    /** A chain from {@code builder()} to {@code build()} that sets only other fields leaves the epoch at 0. */
    private void checkComplete(Expression.Call build, Known type) {
        BodySyntax syntax = body.syntax();
        List<Expression.Call> chain = new ArrayList<>();
        // A variable with another use may have been given the epoch there.
        syntax.chain(build)
                .takeWhile(syntax::isOnlyUse)
                .filter(Expression.Call.class::isInstance)
                .forEach(each -> chain.add(0, (Expression.Call) each));
        String name = type.type().qualifiedName();
        EpochFields epochs = EpochFields.of(body.module());
        if (chain.get(0).name().equals("builder")
                && chain.get(0).arguments().isEmpty()
                && chain.get(0).receiver().flatMap(body.types()::named).isPresent()
                && type.type().fields().stream().anyMatch(field -> epochs.holdsEpoch(name, field.name()))
                && chain.subList(1, chain.size() - 1).stream()
                        .allMatch(step -> body.module()
                                .fieldSignature(name, step.name())
                                .filter(field -> !epochs.holdsEpoch(field)
                                        && !epochs.holdsClaim(body.module().typeOf(field)))
                                .isPresent())) {
            body.passEpoch(type.type().name(), build.span(), new Provenance.Other("the builder never sets it"));
        }
    }
}
