package dev.fencing.code.summary;

import dev.fencing.budget.Worklist;
import dev.fencing.code.calls.CallGraph;
import dev.fencing.code.calls.EpochDuties;
import dev.fencing.code.calls.TypedBody;
import dev.fencing.code.dataflow.EpochFields;
import dev.fencing.code.library.Callbacks;
import dev.fencing.code.resolve.Member;
import dev.fencing.code.state.CallSite;
import dev.fencing.code.state.MethodState;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.types.LambdaParameters;
import dev.fencing.code.types.Lambdas;
import dev.fencing.code.value.Callee;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds the methods that a call may run under its caller's claim, although the declared method does not show that. The
 * caller must test their results, and must not run them after a rejected write.
 */
record ClaimedCalls(MethodState body, MethodSummaries summaries) {

    /** Returns the call as it would be if it named each of those methods. */
    Stream<CallSite> behind(Expression code, CallSite site) {
        if (site.callee().isEmpty() || !site.operations().isEmpty()) {
            return Stream.empty();
        }
        TypedBody typed = body.typed();
        Expression.Call call = typed.syntax().asCall(code);
        Optional<String> job = call.arguments().stream()
                .map(each -> typed.type(each).name())
                .filter(EpochFields.of(body.module())::holdsClaim)
                .findFirst();
        // A constant is meant for an implementation that needs no epoch, or else it is reported itself.
        boolean passesConstant =
                body.owed().stream().anyMatch(each -> each.call().span().equals(call.span()) && each.isConstant(typed));
        if (passesConstant || (job.isEmpty() && !graph().isApplication(typed.owner(call)))) {
            return Stream.empty();
        }
        return Stream.concat(typed.reached(call).stream(), job.stream().flatMap(type -> returnedByLambdas(call, type)))
                .map(each -> new CallSite(
                        site.owner(),
                        Optional.of(callee(each)),
                        List.of(),
                        false,
                        site.passesClaim()
                                || EpochDuties.of(body.module()).handsOn(each)
                                || job.filter(type -> leadsToHandler(each, type))
                                        .isPresent()))
                .filter(summaries::sharesClaim);
    }

    /** Whether a template method is called on a subclass that needs no epoch. */
    boolean isOfOtherSubclass(Expression call, CallSite site) {
        EpochDuties duties = EpochDuties.of(body.module());
        return site.callee()
                        .filter(callee -> !duties.named(callee.name()).isEmpty() && !summaries.takesClaim(callee))
                        .flatMap(body.module().methods()::signature)
                        .filter(duties::handsOn)
                        .isPresent()
                && duties.at(body.typed(), body.types().syntax().asCall(call)).isEmpty();
    }

    /**
     * Whether generic code, such as a command bus, passes its parameter to a method that answers for a job of this
     * type.
     */
    private boolean leadsToHandler(Member start, String job) {
        Predicate<Member> handles = each ->
                each.className().equals(job) || callee(each).parameterTypes().contains(job);
        return Worklist.closure(
                        List.of(start),
                        each -> handles.test(each) ? Stream.empty() : givenParameter(graph().body(each)))
                .stream()
                .anyMatch(handles.and(
                        each -> summaries.rejection(callee(each)).result().isPresent()));
    }

    private Stream<Member> givenParameter(TypedBody in) {
        return in.member().method().parameters().stream()
                .flatMap(each -> in.syntax().uses(each).stream())
                .flatMap(use -> in.syntax().consumer(use).or(() -> in.syntax().calledOn(use)).stream())
                .flatMap(call -> in.reached(call).stream());
    }

    /** Returns the methods whose result a stored function for a job of this type returns. */
    private Stream<Member> returnedByLambdas(Expression.Call call, String job) {
        Lambdas lambdas = Lambdas.of(body.module());
        // The lambda in a parameter or a local variable is judged where it is written.
        if (!lambdas.isInvocation(body.types(), call)
                || body.types().syntax().variable(body.types().receiver(call)).isPresent()
                || Callbacks.returnsNothing(body.typed().owner(call))) {
            return Stream.empty();
        }
        return lambdas.escaping(body.typed().owner(call)).stream().flatMap(lambda -> {
            TypedBody in = graph().body(lambda.member());
            LambdaParameters parameters = new LambdaParameters(in.types());
            return !parameters.target(lambda.at()).equals(body.callees().calledOn(call))
                            || !parameters.type(lambda.at(), 0).name().equals(job)
                    ? Stream.empty()
                    : in.syntax().results(lambda.at()).stream()
                            .flatMap(each -> each instanceof Expression.Call result
                                    ? in.reached(result).stream()
                                    : Stream.empty());
        });
    }

    private CallGraph graph() {
        return CallGraph.of(body.module());
    }

    private Callee callee(Member method) {
        return body.module().methods().callee(method);
    }
}
