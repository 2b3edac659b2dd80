package dev.fencing.java.jobs.execution;

import dev.fencing.java.libraries.BatchSteps;
import dev.fencing.java.libraries.ThreadTransactions;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Trees;

/** Finds the code that the steps of a Spring Batch job run. */
public record BatchParts(CallGraph graph) {

    /** Whether a step calls the method, or the method declares the bean of a step or of one of its parts. */
    boolean isPart(Member member) {
        return isBean(member)
                || graph.module().withSupertypes(member.className()).stream()
                        .skip(1)
                        .anyMatch(type ->
                                BatchSteps.isCalledByStep(type, member.method().name())
                                        && (type.contains(".") || !graph.isApplication(type)));
    }

    public boolean isBean(Member member) {
        return Names.hasAnnotation(member.method().annotations(), ThreadTransactions::declaresBean)
                && BatchSteps.isStepOrPart(graph.module().resultOf(member));
    }

    /** Whether a bean method returns a callback as a part of a step, or passes it to the step's builder. */
    boolean becomesPart(Member member, Expression callback) {
        BodySyntax syntax = graph.body(member).syntax();
        return isBean(member)
                && (BodySyntax.position(syntax.results(member.method()), callback) >= 0
                        || syntax.consumer(callback)
                                .filter(call -> BatchSteps.addsPart(call.name()))
                                .isPresent());
    }

    /** Whether code in such a bean method runs when the bean is created, rather than configuring a later write. */
    boolean runsAtStartup(Member member, Expression code) {
        if (!isBean(member) || BatchSteps.takesCallback(Trees.methodOf(code))) {
            return false;
        }
        TypedBody body = graph.body(member);
        return body.syntax()
                .chain(
                        code instanceof Expression.Call
                                ? code
                                : body.syntax().parent(code).orElse(code))
                .noneMatch(each -> BatchSteps.isWriter(body.type(each).name()));
    }
}
