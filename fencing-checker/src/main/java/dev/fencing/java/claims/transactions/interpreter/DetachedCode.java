package dev.fencing.java.claims.transactions.interpreter;

import dev.fencing.java.claims.transactions.Gap;
import dev.fencing.java.claims.transactions.state.ClaimId;
import dev.fencing.java.claims.transactions.state.ConnectionId;
import dev.fencing.java.claims.transactions.state.Exits;
import dev.fencing.java.claims.transactions.state.Frame;
import dev.fencing.java.claims.transactions.state.PathMark;
import dev.fencing.java.claims.transactions.state.State;
import dev.fencing.java.claims.transactions.state.TrackedClosure;
import dev.fencing.java.claims.transactions.state.TrackedValue;
import dev.fencing.java.claims.transactions.state.Transaction;
import dev.fencing.java.syntax.tree.Span;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Predicate;

/**
 * Runs code whose time and thread are not known, such as a listener or a callback that a library keeps.
 *
 * <pre>{@code
 * if (jobs.complete(job) == 0) return;
 * executor.execute(() -> invoices.insert(job));   // may run after the commit
 * }</pre>
 *
 * <p>Both extremes are assumed. The code gets none of its caller's transactions, so it must check the claim itself. But
 * it may also run at once, so a commit or a swallowed failure in it ends what the caller has proved.
 */
record DetachedCode(Interpreter run) {

    /** Runs the closures among some values as code whose time and thread are unknown. */
    State escape(Frame frame, List<TrackedValue> values, State before) {
        State state = before;
        for (TrackedClosure closure :
                values.stream().flatMap(each -> each.closure().stream()).toList()) {
            List<TrackedValue> given =
                    Collections.nCopies(Math.max(1, closure.parameters()), TrackedValue.from(values));
            state = interpret(
                    frame,
                    closure.code().span(),
                    state,
                    true,
                    (inner, start) -> run.closure(inner, closure, given, start));
        }
        return state;
    }

    /**
     * Runs code that may run now, later or on another thread. It cannot rely on the open transactions, but it may end
     * them. {@code maySwallow} is set if whoever runs it may catch its exceptions.
     */
    State interpret(
            Frame frame, Span at, State state, boolean maySwallow, BiFunction<Frame, State, List<State.Result>> code) {
        ConnectionId thread = ConnectionId.ofThread(run.stack.place(frame, at));
        Frame inner = frame.with(new Frame.Scope(
                        thread, thread, ConnectionId.NONE, frame.scope().element(), Optional.of(Gap.CALLBACK)))
                .nested();
        State start = new State(
                state.values(),
                Map.of(ConnectionId.CALLER, Transaction.begin(false).check(Set.of(ClaimId.OF_CALLER))),
                (state.isInTransaction() && !maySwallow
                                ? state.unmarked(PathMark.IgnoresCaller.class::isInstance)
                                : state.marked(new PathMark.IgnoresCaller()))
                        .unmarked(DetachedCode::isOfOpenContext)
                        .marks(),
                state.position());
        List<State> ends = new ArrayList<>();
        int loads = run.tracker.loaded.count();
        int skipped = run.skippedCallees;
        code.apply(inner, start).forEach(each -> ends.add(each.state()));
        Predicate<State> isDisturbed = end ->
                end.on(ConnectionId.CALLER).filter(probe -> !probe.failed()).isEmpty();
        boolean mayHaveFailed = maySwallow && run.skippedCallees > skipped;
        boolean disturbs = mayHaveFailed
                || ends.stream().anyMatch(isDisturbed)
                || (maySwallow
                        && inner.exits().all().stream().map(Exits.Exit::state).anyMatch(isDisturbed));
        inner.exits().all().forEach(exit -> ends.add(exit.state()));
        ends.forEach(each -> run.ends.mayCommit(each, Gap.CALLBACK));
        // The containers that it has filled now depend on its claims.
        State after = run.tracker.loaded.count() > loads
                ? run.tracker.loaded.add(frame, at, PathMark.Loaded.How.POSSIBLY, state)
                : state;
        for (State end : ends) {
            after = after.absorb(end);
        }
        State result = disturbs ? run.ends.mayCommit(after, Gap.mayCommit("a callback in " + frame.name())) : after;
        inner.exits()
                .all()
                .forEach(exit -> frame.exits()
                        .add(exit.in(
                                isDisturbed.test(exit.state()) ? result.updateAll(Transaction::restarted) : result)));
        return result;
    }

    /**
     * Whether a mark is about the persistence context of a caller's transaction. The code gets other contexts, and its
     * caller goes on with its own marks. So without these, paths that differ only in them share one outcome.
     */
    private static boolean isOfOpenContext(PathMark mark) {
        return mark instanceof PathMark.Unflushed
                || (mark instanceof PathMark.Loaded loaded
                        && !loaded.connection().isNone());
    }
}
