package dev.fencing.java.claims.transactions.interpreter;

import dev.fencing.java.claims.transactions.state.Invocation;
import dev.fencing.java.claims.transactions.state.State;
import dev.fencing.java.claims.transactions.state.TrackedValue;
import dev.fencing.java.jobs.execution.ProxyPassage;
import dev.fencing.java.jobs.execution.ProxyTracer;
import dev.fencing.java.libraries.ThreadTransactions;
import dev.fencing.java.program.assumptions.Premise;
import dev.fencing.java.program.calls.FrameworkCalls;
import dev.fencing.java.program.resolve.Member;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Follows the calls of which the user assumes that they pass a proxy, or run their listeners in the open transaction.
 *
 * <pre>{@code
 * handlers.get(type).finish(job);   // may be assumed to call the bean
 * new Billing(jdbc).finish(job);    // is known not to
 * }</pre>
 */
record AssumedCalls(Interpreter run) {

    boolean passesProxy(Invocation call, Member target) {
        Member caller = call.frame().member();
        return run.model.assumptions().covers(Premise.SAME_TRANSACTION, caller)
                && run.model.spring().advice(target).transaction().isPresent()
                && run.goal.isReachedFrom(target)
                && !target.method().isFinal()
                && ProxyTracer.of(run.model.graph())
                        .withoutProxy(caller, call.body().receiver(call.call()))
                        .isEmpty()
                && run.model.assumes(
                        Premise.SAME_TRANSACTION,
                        call.position(),
                        "Spring has injected the called object, and that it is neither made with new nor passed on as this");
    }

    boolean areListenersInPlace(Invocation event, State state) {
        if (!state.isInTransaction()
                || !ThreadTransactions.publishesEvent(event.name())
                || !event.targets().isEmpty()) {
            return false;
        }
        FrameworkCalls framework = FrameworkCalls.of(run.model.graph());
        List<Member> writers = run.model.indirectCallees(event.body(), event.call()).stream()
                .filter(run.goal::isReachedFrom)
                .toList();
        return !writers.isEmpty()
                && !framework.isRerouted()
                && framework.inPlace(event.body(), event.call()).containsAll(writers)
                && run.model.assumes(
                        Premise.SAME_TRANSACTION,
                        event.position(),
                        "the event's listeners run on this thread before the commit, and that their exceptions reach the publisher");
    }

    /** Listeners run in any order, and a condition may skip each of them. */
    List<State.Result> listeners(Invocation event, State entry) {
        List<Member> all = FrameworkCalls.of(run.model.graph()).inPlace(event.body(), event.call());
        run.failures.ofLibrary(event, entry, entry);
        Function<State, Stream<State>> afterOne = state -> all.stream()
                .flatMap(each -> listener(event, each, state).stream())
                .map(State.Result::state);
        return run
                .repeat(List.of(entry), head -> head.stream().flatMap(afterOne).toList())
                .stream()
                .map(state -> state.giving(TrackedValue.UNKNOWN))
                .toList();
    }

    private List<State.Result> listener(Invocation event, Member method, State state) {
        Boundaries.Code code = (inner, self, start) -> run.calls.body(event.in(inner, self), method, start);
        return run.boundaries.enter(
                event.frame(), method, event.span(), ProxyPassage.ALWAYS, TrackedValue.INPUT, state, code);
    }
}
