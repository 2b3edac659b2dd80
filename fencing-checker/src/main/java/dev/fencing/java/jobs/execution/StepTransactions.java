package dev.fencing.java.jobs.execution;

import dev.fencing.java.libraries.BatchSteps;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Statement;
import java.util.stream.Stream;

/** Finds the methods and closures that a batch step calls in its own transaction. */
record StepTransactions(CallGraph graph) {

    boolean surround(Member member) {
        return !member.method().isPrivate()
                && graph.module().withSupertypes(member.className()).stream()
                        .anyMatch(type ->
                                BatchSteps.runsInStep(type, member.method().name()));
    }

    /** Whether a lambda, method reference or anonymous class is declared as, or passed as, the callback of a step. */
    boolean surround(TypedBody body, Expression closure) {
        return graph.module().mentions().contains(body.member().in().file(), BatchSteps.PACKAGE)
                && (declaredTypes(body, closure)
                                .map(type -> graph.module()
                                        .qualified(type, body.member().in()))
                                .anyMatch(BatchSteps::isCallback)
                        || body.syntax()
                                .consumer(closure)
                                .filter(call -> BatchSteps.takesCallback(call.name())
                                        && body.syntax()
                                                .chain(call)
                                                .anyMatch(each -> BatchSteps.isStepBuilder(
                                                        body.type(each).name())))
                                .isPresent());
    }

    private static Stream<String> declaredTypes(TypedBody body, Expression closure) {
        BodySyntax syntax = body.syntax();
        if (closure instanceof Expression.New created) {
            return Stream.of(created.type());
        } else if (syntax.parent(closure).orElse(null) instanceof Expression.Cast cast) {
            return Stream.of(cast.type());
        } else if (BodySyntax.position(syntax.results(body.member().method()), closure) >= 0) {
            return Stream.of(body.member().method().result());
        }
        return syntax.initialized(closure).map(Statement.Local::type).stream();
    }
}
