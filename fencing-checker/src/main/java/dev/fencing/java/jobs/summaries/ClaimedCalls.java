package dev.fencing.java.jobs.summaries;

import dev.fencing.java.budget.Worklist;
import dev.fencing.java.flow.evaluation.EpochFields;
import dev.fencing.java.flow.state.CallSite;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.libraries.Callbacks;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.EpochRequirements;
import dev.fencing.java.program.calls.ReceiverTypes;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.program.resolve.StaticType;
import dev.fencing.java.program.types.LambdaParameters;
import dev.fencing.java.program.types.Lambdas;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.java.values.Callee;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds the methods that a call may run under its caller's claim, although the declared method does not show that. The
 * caller must test their results, and must not run them after a rejected write.
 *
 * @param self the type of {@code this}, if a caller knows more than the class that declares the body
 */
record ClaimedCalls(MethodState body, MethodSummaries summaries, StaticType self) {

    /** Returns the call as it would be if it named each of those methods. */
    Stream<CallSite> behind(Expression code, CallSite site) {
        if (site.callee().isEmpty() || !site.operations().isEmpty()) {
            return Stream.empty();
        }
        TypedBody typed = body.typed();
        Expression.Call call = typed.syntax().asCall(code);
        Optional<String> job = passedJob(call);
        // A constant is meant for an implementation that needs no epoch, or else it is reported itself.
        boolean passesConstant = body.requiredEpochs().stream()
                .anyMatch(each -> each.call().span().equals(call.span()) && each.isConstant(typed));
        if (passesConstant || (job.isEmpty() && !graph().isApplication(typed.owner(call)))) {
            return Stream.empty();
        }
        return Stream.concat(typed.reached(call).stream(), job.stream().flatMap(type -> returnedByLambdas(call, type)))
                .filter(each -> !isOnItself(call) || new ReceiverTypes(graph()).mayBe(self, each.className()))
                .map(each -> {
                    boolean passesClaim = site.passesClaim()
                            || EpochRequirements.of(body.module()).handsOn(each)
                            || (job.isPresent() && leadsToHandler(each, job.get()));
                    return new CallSite(site.owner(), Optional.of(callee(each)), List.of(), false, passesClaim);
                })
                .filter(summaries::sharesClaim);
    }

    /**
     * Whether a call is only guessed to run under a claim: it passes none, and may run an implementation that needs
     * none.
     */
    boolean isGuess(Expression code, CallSite site) {
        Expression.Call call = body.syntax().asCall(code);
        if (summaries.sharesClaim(site) || passedJob(call).isPresent()) {
            return false;
        }
        EpochRequirements requirements = EpochRequirements.of(body.module());
        List<MethodState.RequiredEpoch> required = body.requiredEpochs().stream()
                .filter(each -> each.call().span().equals(call.span()))
                .toList();
        // The input of a method reference is the claim, so no argument is recorded.
        if (required.isEmpty() && !requirements.at(body.typed(), call).isEmpty()) {
            return false;
        }
        // A decorator passes on a number that its callers must take from their claim.
        Member member = body.types().member();
        if (requirements.handsOn(member)
                && !graph().callers(member).isEmpty()
                && required.stream().anyMatch(each -> !each.isGeneric(body))) {
            return false;
        }
        return body.typed().mayRunOther(call, each -> summaries.takesClaim(callee(each)) || requirements.handsOn(each));
    }

    /** Returns the type of a call's receiver if it can rule out some of the overrides that the callee runs. */
    StaticType receiver(Expression code, Callee callee) {
        Expression.Call call = body.syntax().asCall(code);
        Expression receiver = body.typed().receiver(call);
        if (isOnItself(call) && self.isKnown()) {
            return self;
        }
        StaticType type = body.typed().type(receiver);
        boolean isNarrower = !type.name().equals(callee.owner())
                && body.module().isSubtype(type.name(), callee.owner())
                && body.types().alternatives(receiver).count() == 1
                && (call.receiver().isPresent() || isOnItself(call));
        return isNarrower ? type : StaticType.ANY;
    }

    /** In an anonymous or local class, {@code this} is another object. */
    private boolean isOnItself(Expression.Call call) {
        String own = body.types().member().className();
        return body.typed().receiver(call) instanceof Expression.Name name
                && Trees.isItself(name)
                && body.syntax().enclosingClosures(call).allMatch(Trees::isFunction)
                && body.callees().of(call).stream()
                        .anyMatch(each -> body.module().isSubtype(own, each.owner()));
    }

    private Optional<String> passedJob(Expression.Call call) {
        return call.arguments().stream()
                .map(each -> body.typed().type(each).name())
                .filter(EpochFields.of(body.module())::holdsClaim)
                .findFirst();
    }

    /**
     * Whether generic code, such as a command bus, passes its parameter to a method that answers for a job of this
     * type.
     */
    private boolean leadsToHandler(Member start, String job) {
        Predicate<Member> handles = each ->
                each.className().equals(job) || callee(each).parameterTypes().contains(job);
        Set<Member> reached = Worklist.closure(
                List.of(start), each -> handles.test(each) ? Stream.empty() : givenParameter(graph().body(each)));
        return reached.stream()
                .filter(handles)
                .map(each -> summaries.rejection(callee(each), StaticType.ANY))
                .anyMatch(rejection -> rejection.result().isPresent());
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
                || body.syntax().variable(body.types().receiver(call)).isPresent()
                || Callbacks.returnsNothing(body.typed().owner(call))) {
            return Stream.empty();
        }
        List<Member> found = new ArrayList<>();
        for (Mention lambda : lambdas.escaping(body.typed().owner(call))) {
            TypedBody in = graph().body(lambda.member());
            LambdaParameters parameters = new LambdaParameters(in.types());
            if (parameters.target(lambda.at()).equals(body.callees().calledOn(call))
                    && parameters.type(lambda.at(), 0).name().equals(job)) {
                for (Expression result : in.syntax().results(lambda.at())) {
                    found.addAll(result instanceof Expression.Call last ? in.reached(last) : List.of());
                }
            }
        }
        return found.stream();
    }

    private CallGraph graph() {
        return CallGraph.of(body.module());
    }

    private Callee callee(Member method) {
        return body.methods().callee(method);
    }
}
