package dev.fencing.java.checks.epochs;

import dev.fencing.finding.Provenance;
import dev.fencing.finding.Rule;
import dev.fencing.java.claims.ClaimAnalysis;
import dev.fencing.java.flow.evaluation.EpochResults;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.flow.state.Problem;
import dev.fencing.java.jobs.execution.CallContexts;
import dev.fencing.java.jobs.execution.Components;
import dev.fencing.java.jobs.execution.EntryPoints;
import dev.fencing.java.jobs.execution.Links;
import dev.fencing.java.libraries.ThreadTransactions;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.EpochRequirements;
import dev.fencing.java.program.calls.FrameworkCalls;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.program.resolve.StaticType;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.syntax.tree.Trees;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Judges the arguments that {@link EpochRequirements} finds, and reports a mark whose callers cannot be found.
 *
 * <p>Nothing at such a call asks for an epoch, so correct code may have carried it there in any way. An argument is
 * {@code EpochNotFromClaim} only if it is known not to be the claim's. If its origin is merely lost, it is
 * {@code UnverifiableEpoch}.
 */
public record RequiredEpochCheck(
        CallGraph graph, ClaimAnalysis claims, PresentedEpochs presented, CallContexts contexts) {

    /** Returns the required epochs that are not proved to be the claim's, apart from those that are already judged. */
    public List<MethodState.Passed> unproved(MethodState body, List<MethodState.Passed> judged) {
        List<MethodState.Passed> found = new ArrayList<>();
        for (MethodState.RequiredEpoch required : body.requiredEpochs()) {
            Span at = required.argument().span();
            if (!hasError(judged, at)) {
                origin(body, required, any -> true)
                        .ifPresent(source ->
                                found.add(new MethodState.Passed(required.call().name(), at, source)));
            }
        }
        // A call may reach several methods, and a wrong epoch for one makes a doubt about another needless.
        return found.stream()
                .filter(each -> each.source() instanceof Provenance.Other || !hasError(found, each.at()))
                .toList();
    }

    private static boolean hasError(List<MethodState.Passed> arguments, Span at) {
        return arguments.stream().anyMatch(each -> each.at().equals(at) && each.source() instanceof Provenance.Other);
    }

    private Optional<Provenance> origin(
            MethodState body, MethodState.RequiredEpoch required, Predicate<EpochRequirements.MethodParameter> wanted) {
        Member member = body.types().member();
        if (body.syntax().sources().ends(required.argument()).stream().allMatch(end -> isLeftToCallers(member, end))) {
            return Optional.empty();
        }
        EpochRequirements requirements = EpochRequirements.of(body.module());
        Predicate<EpochRequirements.MethodParameter> presents = wanted.and(presented::presents);
        if (!requirements.leadTo(required.requirements(), presents)) {
            return requirements.leadTo(required.requirements(), wanted.and(this::mayStore))
                    ? Optional.of(new Provenance.Unknown())
                    : Optional.empty();
        }
        // Code passes 0 to an implementation that needs no epoch.
        List<EpochRequirements.Requirement> certain = required.requirements().stream()
                .filter(each -> !each.isOptional())
                .toList();
        boolean mayBeForOther = (required.isGeneric(body) || required.isConstant(body.typed()))
                && (!requirements.leadTo(certain, presents) || body.typed().mayRunOther(required.call(), any -> true));
        boolean isOther =
                required.source().isForeign() || claims.isOtherEpoch(new Mention(member, required.argument()));
        return Optional.of(
                isOther && !mayBeForOther && !body.place().claims() ? required.source() : new Provenance.Unknown());
    }

    /** A method that does not present its epoch may still store it, for other code to present. */
    private boolean mayStore(EpochRequirements.MethodParameter marked) {
        TypedBody body = graph.body(marked.method());
        boolean isUnused = marked.method().hasBody()
                && body.syntax().uses(marked.declaration()).isEmpty();
        return !isUnused && !presented.isReaper(graph.module().methods().callee(marked.method()), marked.position());
    }

    private boolean isLeftToCallers(Member member, Expression value) {
        return graph.parameter(new Mention(member, value)) >= 0
                && !member.isConstructor()
                && !graph.body(member).syntax().isReassigned(value)
                && !graph.callers(member).isEmpty()
                && !EntryPoints.of(graph).isCalledByFramework(member)
                && !EpochRequirements.of(graph.module()).hasUncheckedCallers(member);
    }

    /**
     * Reports where no argument can be judged, because a call and the method that it runs are not known to belong
     * together.
     */
    public void checkUnfollowed(MethodState body) {
        body.calls().forEach((call, site) -> {
            if (site.callee().isEmpty()
                    && site.owner().isEmpty()
                    && site.operations().isEmpty()) {
                checkUnknownReceiver(body, call);
            }
        });
        Optional<Member> member = body.place().member();
        if (member.isPresent() && !body.place().epochs().isEmpty()) {
            EpochRequirements.of(body.module())
                    .marks(member.get())
                    .forEach(each -> checkCallers(body, each.parameter()));
        }
    }

    private void checkUnknownReceiver(MethodState body, Expression call) {
        for (Member target : EpochRequirements.of(body.module()).named(Trees.methodOf(call))) {
            if (mayRun(body, body.syntax().asCall(call), target)) {
                String message = "This call may run " + target.sourceName()
                        + ", but its epoch and its result are not checked, because the type of its receiver is unknown.";
                String fix = "Assign the receiver to a variable with a declared type.";
                body.problems().add(new Problem(Rule.UnverifiableEpoch, call.span(), message, fix).severe());
                return;
            }
        }
    }

    private boolean mayRun(MethodState body, Expression.Call call, Member method) {
        boolean mayBeOwn = body.callees().calledOn(call).isAny()
                || mayBeElement(body, call, method.className())
                || Links.of(graph).calleesAt(body.types().member(), call).anyMatch(method::equals);
        return mayBeOwn
                && !method.in().isSame(body.place().in())
                && !method.method().isPrivate()
                && body.callees().fits(call, method)
                && body.typed().targets(call).isEmpty();
    }

    /** A pipeline of library calls may yield any object that went into it, whatever type is guessed for its end. */
    private boolean mayBeElement(MethodState body, Expression.Call call, String className) {
        StaticType inferred = body.callees().calledOn(call);
        TypedBody typed = body.typed();
        return (inferred.guessed() || !inferred.isKnown())
                && typed.syntax()
                        .ingredients(typed.receiver(call))
                        .anyMatch(each -> holds(typed.type(each), className));
    }

    private boolean holds(StaticType container, String className) {

        return container.arguments().stream()
                .anyMatch(each ->
                        (graph.isApplication(each.name()) && graph.module().isSubtype(className, each.name()))
                                || holds(each, className));
    }

    private void checkCallers(MethodState body, EpochRequirements.MethodParameter marked) {
        Member member = marked.method();

        boolean isCalledByContainer = member.isConstructor()
                ? Components.of(graph).contains(member.className())
                        && graph.callers(member).isEmpty()
                : FrameworkCalls.of(graph).isListener(member)
                        || graph.methodAnnotations(member).anyMatch(ThreadTransactions::declaresBean);
        if (isCalledByContainer || EpochRequirements.of(body.module()).hasUncheckedCallers(member)) {
            body.problems().add(Problem.hasUncheckedCallers(marked.declaration()));
        }
        // A module that is judged in another program, or not at all, may not have seen this implementation.
        for (Member caller : EpochRequirements.of(body.module()).callers()) {
            if (contexts.isChecked(caller) || !callsInto(graph.body(caller), marked)) {
                continue;
            }
            MethodState calling =
                    new EpochResults(body.module()).evaluate(caller, Set.of()).body();
            for (MethodState.RequiredEpoch required : calling.requiredEpochs()) {
                origin(calling, required, marked::equals)
                        .map(source -> source instanceof Provenance.Other other
                                ? new Provenance.Other(other.what() + " in " + caller.sourceName())
                                : source)
                        .ifPresent(source -> body.passEpoch(
                                member.method().name(), marked.declaration().span(), source));
            }
        }
    }

    private boolean callsInto(TypedBody caller, EpochRequirements.MethodParameter marked) {
        EpochRequirements requirements = EpochRequirements.of(graph.module());
        return caller.syntax().calls().stream()
                .anyMatch(call -> requirements.leadTo(requirements.at(caller, call), marked::equals));
    }
}
