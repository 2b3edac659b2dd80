package dev.fencing.java.claims.transactions.interpreter;

import dev.fencing.java.claims.transactions.Gap;
import dev.fencing.java.claims.transactions.GapKind;
import dev.fencing.java.claims.transactions.model.Effect;
import dev.fencing.java.claims.transactions.state.ClaimId;
import dev.fencing.java.claims.transactions.state.ConnectionId;
import dev.fencing.java.claims.transactions.state.Frame;
import dev.fencing.java.claims.transactions.state.Invocation;
import dev.fencing.java.claims.transactions.state.State;
import dev.fencing.java.claims.transactions.state.TrackedClosure;
import dev.fencing.java.claims.transactions.state.TrackedValue;
import dev.fencing.java.claims.transactions.state.Transaction;
import dev.fencing.java.jobs.execution.ProxyPassage;
import dev.fencing.java.jobs.spring.ProxyAdvice;
import dev.fencing.java.jobs.spring.TransactionRules;
import dev.fencing.java.jobs.spring.TransactionWiring;
import dev.fencing.java.libraries.Operation;
import dev.fencing.java.libraries.Propagation;
import dev.fencing.java.libraries.StatementApis;
import dev.fencing.java.libraries.TransactionApis;
import dev.fencing.java.program.assumptions.Premise;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.Position;
import dev.fencing.java.program.types.ThrownType;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Span;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Runs code in the transactions of Spring, jOOQ and Jdbi, and behind the other advice of a proxy.
 *
 * <pre>{@code
 * billing.bill(job);   // passes the proxy, so its transaction begins and ends here
 * this.bill(job);      // begins none
 * }</pre>
 *
 * <p>A transaction is begun only if its proxy, propagation and manager are known. It rolls back only on an exception
 * that is certain to do so, and every other way out counts as a commit. So a doubt can only make a write fail.
 */
record Boundaries(Interpreter run) {

    /** The code inside a boundary. {@code self} is the object on which it runs. */
    interface Code {
        List<State.Result> run(Frame frame, TrackedValue self, State state);
    }

    /** Calls a method. If the call may or may not pass its bean's proxy, both ways are followed. */
    List<State.Result> enter(
            Frame frame, Member method, Span at, ProxyPassage proxied, TrackedValue self, State state, Code body) {
        Code code = (inner, object, start) -> body.run(inner, object, run.tracker.loaded.advised(inner, method, start));
        ProxyAdvice advice = run.model.spring().advice(method);
        if (advice.isJdbiTransaction()) {
            return ofLibrary(
                    frame,
                    at,
                    self,
                    state,
                    true,
                    method.sourceName(),
                    (inner, handle, start) -> code.run(inner, self.with(handle.handle()), start));
        }
        List<State.Result> results = new ArrayList<>();
        if (proxied.mayBypass()) {
            results.addAll(code.run(
                    advice.transaction().isPresent()
                            ? frame.with(frame.scope().doubting(GapKind.BYPASSED_PROXY.of(method.sourceName())))
                            : frame,
                    self,
                    state));
        }
        if (proxied.mayPass() && advice.isAsynchronous()) {
            results.add(run.detached
                    .interpret(frame, at, state, false, (inner, start) -> advised(inner, method, at, self, start, code))
                    .giving(TrackedValue.UNKNOWN));
        } else if (proxied.mayPass()) {
            results.addAll(intercepted(
                    frame,
                    state,
                    advice.isInterceptedOutside(),
                    (inner, start) -> advised(inner, method, at, self, start, code)));
        }
        return results;
    }

    private List<State.Result> advised(Frame frame, Member method, Span at, TrackedValue self, State state, Code code) {
        ProxyAdvice advice = run.model.spring().advice(method);
        advice.doubt()
                .filter(any -> run.model.has(method, Effect.CHECKS))
                .ifPresent(doubt -> run.hooks.flaws.flaw(Gap.ofProxy(method, doubt)));
        Code intercepted = (outer, object, entry) ->
                intercepted(outer, entry, advice.isInterceptedInside(), (inner, start) -> code.run(inner, self, start));
        if (advice.transaction().isEmpty()) {
            return intercepted.run(frame, self, state);
        }
        TransactionRules rules = advice.transaction().get();
        run.hooks.sites.managedBy(rules.manager());
        boolean isKnown = run.trustsWiring
                || rules.manager()
                        .filter(run.model.spring().wiring()::isOwnManager)
                        .isPresent()
                || (rules.propagation().ensuresTransaction()
                        && run.model.spring().wiring().mayHaveOnlyOwnManagers()
                        && isManagerAssumed(Position.of(method)));
        return ofSpring(
                frame,
                at,
                isKnown ? rules.propagation() : Propagation.UNKNOWN,
                rules::rollsBack,
                method.sourceName(),
                state,
                (inner, status, start) ->
                        intercepted.run(inner.with(inner.scope().inAspect()), self, start));
    }

    /** Advice such as a cache, a retry or a fallback may skip the code, repeat it, or swallow its exception. */
    private List<State.Result> intercepted(
            Frame frame, State entry, boolean isIntercepted, BiFunction<Frame, State, List<State.Result>> code) {
        if (!isIntercepted) {
            return code.apply(frame, entry);
        }
        return run
                .repeat(List.of(entry), head -> {
                    Frame inner = frame.nested();
                    List<State> ends = new ArrayList<>();
                    head.forEach(state -> ends.addAll(State.of(code.apply(inner, state))));
                    inner.exits().all().forEach(exit -> {
                        frame.exits().add(exit);
                        ends.add(exit.state());
                    });
                    return ends;
                })
                .stream()
                .map(state -> state.giving(TrackedValue.UNKNOWN))
                .toList();
    }

    /** Evaluates a call that runs its callback in a transaction, or on a connection of its own. */
    Optional<List<State.Result>> callback(Invocation call, State entry) {
        Frame frame = call.frame();
        List<TrackedValue> arguments = call.arguments();
        if (arguments.isEmpty() || arguments.get(arguments.size() - 1).closure().isEmpty()) {
            return Optional.empty();
        }
        TrackedClosure closure = arguments.get(arguments.size() - 1).closure().orElseThrow();
        Code code = (inner, handle, state) -> run.closure(inner, closure, List.of(handle), state);
        Span at = call.span();
        String name = "the callback of " + call.name() + "() in " + frame.name();
        if (run.model.spring().wiring().isTemplateCall(frame.body(), call.call())) {
            Set<Propagation> propagations = arguments.size() > 1 ? Set.of(Propagation.UNKNOWN) : ofTemplate(call);
            if (run.trustsWiring) {
                boolean isUntraced = run.model
                        .spring()
                        .wiring()
                        .propagations(frame.member(), frame.body().receiver(call.call()), false)
                        .contains(Propagation.UNKNOWN);
                run.hooks.sites.managedBy(isUntraced ? Optional.empty() : Optional.of(""));
            }
            return Optional.of(propagations.stream()
                    .sorted()
                    .flatMap(each -> ofSpring(frame, at, each, thrown -> true, name, entry, code).stream())
                    .toList());
        } else if (frame.body().operations(call.call()).stream().anyMatch(Operation.Passes.class::isInstance)
                && TransactionApis.passesHandle(call.name())) {
            return Optional.of(ofLibrary(
                    frame, at, call.receiver(), entry, !TransactionApis.nestsBySavepoint(call.name()), name, code));
        } else if (StatementApis.lendsHandle(call.owner(), call.name())) {
            ConnectionId connection = ConnectionId.ofSession(run.stack.place(frame, at));
            return Optional.of(around(
                    frame,
                    entry.disconnect(connection),
                    TrackedValue.on(connection),
                    code,
                    (state, thrown) -> run.ends.commit(state, connection, Gap.mayCommit(name))));
        }
        return Optional.empty();
    }

    private Set<Propagation> ofTemplate(Invocation call) {
        TransactionWiring wiring = run.model.spring().wiring();
        Member member = call.frame().member();
        Expression template = call.body().receiver(call.call());
        Set<Propagation> known = wiring.propagations(member, template, run.trustsWiring);
        return known.equals(Set.of(Propagation.UNKNOWN))
                        && wiring.mayBeOwnTemplate(member, template)
                        && isManagerAssumed(call.position())
                ? wiring.propagations(member, template, true)
                : known;
    }

    private boolean isManagerAssumed(Position at) {
        return run.model.assumes(
                Premise.SAME_TRANSACTION,
                at,
                "this is a writable transaction on the DataSource that the statements use");
    }

    /** The caller of the first method may have a transaction, which changes nothing. */
    private List<State.Result> ofSpring(
            Frame frame,
            Span at,
            Propagation propagation,
            Predicate<ThrownType> rollsBack,
            String name,
            State entry,
            Code code) {
        Frame.Scope scope = frame.scope();
        boolean joins = propagation.joins();
        if (joins && entry.on(scope.thread()).isPresent()) {
            return around(
                    frame,
                    entry,
                    TrackedValue.on(scope.thread()),
                    code,
                    (state, thrown) -> thrown.filter(rollsBack).isPresent()
                            ? state.update(scope.thread(), Transaction::markedForRollback)
                            : state);
        }
        ConnectionId connection = joins ? scope.thread() : ConnectionId.ofTransaction(run.stack.place(frame, at));
        if (!propagation.ensuresTransaction()) {
            Frame inner = frame.with(scope.on(connection, connection).doubting(GapKind.UNKNOWN_BOUNDARY.of(name)));
            return code.run(inner, TrackedValue.on(ConnectionId.UNKNOWN), entry);
        }
        // A savepoint is proved like a transaction of its own, but a rollback to it does not undo the changes to
        // entities.
        Frame inner = frame.with(
                joins
                        ? scope
                        : scope.on(connection, propagation == Propagation.NESTED ? ConnectionId.UNKNOWN : connection));
        boolean followsCommit = joins && run.model.spring().afterCommit().covers(frame.member(), at);
        boolean isSeparate = !joins && entry.on(scope.thread()).isPresent();
        Set<ClaimId> outer = propagation == Propagation.NESTED
                ? entry.on(scope.thread()).map(Transaction::held).orElse(Set.of())
                : Set.of();
        Function<State, Optional<State>> keepsLocks =
                state -> run.connections.backTo(outer, scope.thread(), new Position(frame.member(), at), state);
        Transaction begun =
                Transaction.begin(false).check(keepsLocks.apply(entry).isPresent() ? outer : Set.of());
        return around(
                inner,
                entry.with(connection, Optional.of(begun)),
                TrackedValue.on(connection),
                code,
                (open, thrown) -> {
                    State state = run.tracker.loaded.ending(connection, open);
                    if (followsCommit) {
                        run.ends.mayCommit(state, Gap.AFTER_COMMIT);
                    }
                    if (isSeparate
                            && thrown.isEmpty()
                            && state.on(connection)
                                    .filter(each -> !each.held().isEmpty()
                                            && each.writes().isEmpty())
                                    .isPresent()) {
                        run.hooks.flaws.flaw(GapKind.SEPARATE_CHECK.of(name));
                    }
                    return thrown.filter(rollsBack).isPresent()
                            ? keepsLocks.apply(state).orElse(state).rolledBack(connection)
                            : run.ends.commit(
                                    state,
                                    connection,
                                    () -> thrown.map(each -> Gap.commitsOn(name, each.type(), state.position()))
                                            .orElseGet(() -> isSeparate
                                                    ? GapKind.SEPARATE.of(name)
                                                    : Gap.returns(name, state.position())));
                });
    }

    /**
     * Runs a callback of jOOQ or Jdbi. It may commit a transaction around it. {@code mayJoin} is set if, inside another
     * transaction, it does not roll back on an exception.
     */
    private List<State.Result> ofLibrary(
            Frame frame, Span at, TrackedValue receiver, State entry, boolean mayJoin, String name, Code code) {
        boolean isNested = !entry.transactions().isEmpty();
        if (mayJoin && entry.on(receiver.connection()).isPresent()) {
            return code.run(frame, receiver, entry);
        }
        boolean keepsHandle = mayJoin
                && !receiver.connection().isNone()
                && !receiver.connection().equals(ConnectionId.UNKNOWN);
        ConnectionId connection =
                keepsHandle ? receiver.connection() : ConnectionId.ofTransaction(run.stack.place(frame, at));
        boolean rollsBack = !mayJoin || (!isNested && !run.model.mayBeInTransaction(run.stack.first()));
        Gap outer = Gap.mayCommit(name);
        State start = run.ends
                .mayCommit(keepsHandle ? entry : entry.disconnect(connection), outer)
                .with(connection, Optional.of(Transaction.begin(false)));
        return around(frame, start, TrackedValue.on(connection), code, (state, thrown) -> {
            if (thrown.isPresent() && rollsBack) {
                return run.ends.mayCommit(state.rolledBack(connection), outer);
            }
            Supplier<Gap> why =
                    () -> thrown.isPresent() ? GapKind.NESTED.of(name) : Gap.returns(name, state.position());
            return run.ends.mayCommit(run.ends.commit(state, connection, why), outer);
        });
    }

    /** Runs code, and then its end on each path, with the exception of that path. */
    private static List<State.Result> around(
            Frame frame,
            State entry,
            TrackedValue handle,
            Code code,
            BiFunction<State, Optional<ThrownType>, State> end) {
        Frame inner = frame.nested();
        List<State.Result> results = code.run(inner, handle, entry).stream()
                .map(each -> end.apply(each.state(), Optional.empty()).giving(each.value()))
                .toList();
        inner.exits()
                .all()
                .forEach(exit -> frame.exits().add(exit.in(end.apply(exit.state(), Optional.of(exit.thrown())))));
        results.forEach(each -> frame.exits().raise(each.state(), ThrownType.OF_LIBRARY));
        return results;
    }
}
