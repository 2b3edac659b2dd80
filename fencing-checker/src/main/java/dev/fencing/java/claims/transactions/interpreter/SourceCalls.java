package dev.fencing.java.claims.transactions.interpreter;

import dev.fencing.java.claims.transactions.Gap;
import dev.fencing.java.claims.transactions.model.Effect;
import dev.fencing.java.claims.transactions.state.ClaimId;
import dev.fencing.java.claims.transactions.state.Frame;
import dev.fencing.java.claims.transactions.state.Invocation;
import dev.fencing.java.claims.transactions.state.PathMark;
import dev.fencing.java.claims.transactions.state.RowValue;
import dev.fencing.java.claims.transactions.state.State;
import dev.fencing.java.claims.transactions.state.TrackedClosure;
import dev.fencing.java.claims.transactions.state.TrackedValue;
import dev.fencing.java.claims.transactions.state.Transaction;
import dev.fencing.java.flow.evaluation.ClaimTypes;
import dev.fencing.java.jobs.execution.ProxyPassage;
import dev.fencing.java.libraries.Containers;
import dev.fencing.java.libraries.PlainCalls;
import dev.fencing.java.libraries.StatementApis;
import dev.fencing.java.libraries.TransactionApis;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.FrameworkCalls;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.program.resolve.Position;
import dev.fencing.java.program.resolve.StaticType;
import dev.fencing.java.program.types.ThrownType;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.scope.LocalVariable;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.java.values.Callee;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Evaluates calls, and follows those into the application's own methods that matter to a transaction.
 *
 * <pre>{@code
 * handler.finish(job);   // has checked the claim only if every implementation does
 * }</pre>
 *
 * <p>Each possible target adds its own paths, and a target that is not listed, such as a lambda, adds those of unknown
 * code. At a limit, the proof of the writes below the call is given up. {@link CalleeSelection} decides which bodies
 * are entered.
 */
record SourceCalls(Interpreter run) {

    List<State.Result> call(Frame frame, Expression.Call call, State entry) {
        boolean isStatic = call.name().equals(BodySyntax.CONSTRUCTOR)
                || frame.body().types().isStatic(call);
        List<Expression> operands = Stream.concat(
                        isStatic ? Stream.empty() : call.receiver().stream(), call.arguments().stream())
                .toList();
        List<State.Result> results = new ArrayList<>();
        for (State state : run.expressions.operands(frame, operands, entry)) {
            TrackedValue receiver = call.receiver().isEmpty()
                    ? frame.call().self()
                    : isStatic
                            ? TrackedValue.INPUT
                            : state.get(frame.slot(call.receiver().get().span()));
            List<TrackedValue> arguments = ExpressionInterpreter.valuesOf(frame, call.arguments(), state);
            results.addAll(apply(
                    frame,
                    call,
                    receiver,
                    arguments,
                    stored(frame, call, operands, state).at(frame, call.span())));
        }
        return results;
    }

    /** Calls a method reference. Without an object of its own, it may take its first argument for one. */
    List<State.Result> reference(Frame frame, TrackedClosure closure, List<TrackedValue> arguments, State state) {
        Expression.Call call = frame.syntax().asCall(closure.code());
        List<Member> targets = frame.body().targets(call);
        boolean isUnbound = closure.receiver().isEmpty()
                && !arguments.isEmpty()
                && !call.name().equals(BodySyntax.CONSTRUCTOR)
                && targets.stream().noneMatch(each -> each.method().parameters().size() == arguments.size());
        return apply(
                frame,
                call,
                isUnbound ? arguments.get(0) : closure.receiver().orElse(TrackedValue.INPUT),
                isUnbound ? arguments.subList(1, arguments.size()) : arguments,
                state);
    }

    /** A call that is made for its effect may store any of its operands in the others. */
    private State stored(Frame frame, Expression.Call call, List<Expression> operands, State before) {
        boolean stores = PlainCalls.stores(call.name());
        if ((frame.syntax().isUsed(call) && !stores) || run.model.sql().isStatement(frame.body(), call)) {
            return before;
        }
        boolean hasSource = frame.body().targets(call).stream().anyMatch(Member::hasBody);
        List<TrackedValue> values = ExpressionInterpreter.valuesOf(frame, operands, before);
        State state = before;
        for (Expression operand :
                hasSource || call.receiver().isEmpty() || frame.body().types().isStatic(call)
                        ? operands
                        : List.of(Trees.root(call))) {
            StaticType type = frame.body().type(operand);
            TrackedValue value = frame.variable(operand).map(before::get).orElse(TrackedValue.UNKNOWN);
            boolean isData =
                    type.isContainer() || stores || (hasSource && !run.model.reachesDatabase(frame.body(), call));
            boolean mayChange = hasSource || stores || Containers.mutates(call.name());
            if (isData && canKeepValues(type, value) && mayChange) {
                state = run.expressions.absorb(frame, operand, values, state);
            }
        }
        return state;
    }

    private boolean canKeepValues(StaticType type, TrackedValue object) {
        // A template gives each statement an object of its own, and keeps none of its values.
        if (TransactionApis.joins(type.name()) || Containers.isValue(type.name())) {
            return false;
        }
        boolean isConnection = !object.connection().isNone() && StatementApis.keepsConnection(type.name());
        return run.model.types().of(type) != ClaimTypes.Count.ONE && !isConnection;
    }

    private List<State.Result> apply(
            Frame frame, Expression.Call call, TrackedValue receiver, List<TrackedValue> arguments, State entry) {
        Invocation invocation = new Invocation(
                frame,
                call,
                receiver,
                arguments,
                run.hooks.sites.sitesAt(frame.root(call), frame.body(), Optional.of(call)));
        run.goal.calling(invocation, entry);
        if (frame.call().root().isEmpty()) {
            run.hooks.operands.called(invocation, run.keys);
        }
        if (receiver.closure().filter(each -> runsCodeOf(each, invocation)).isPresent()) {
            // The origin of a bare number is not followed into a callback.
            return run.closure(
                    frame,
                    receiver.closure().get(),
                    arguments.stream().map(each -> each.asEpoch(false)).toList(),
                    entry);
        }
        AssumedCalls assumed = new AssumedCalls(run);
        if (assumed.areListenersInPlace(invocation, entry)) {
            return assumed.listeners(invocation, entry);
        }
        State state = indirect(invocation, run.detached.escape(frame, List.of(receiver), entry));
        List<Member> targets = run.model.targets(frame.body(), call);
        Invocation plain = invocation.in(frame, receiver.closure().isPresent() ? receiver.holding(null) : receiver);
        if (targets.isEmpty()) {
            return run.libraries.call(plain, state);
        }
        List<State.Result> results = new ArrayList<>();
        for (Member target : targets) {
            // A decorator only seems to call itself. A second layer of it would add nothing to the first.
            boolean isRecursive = run.stack.active().contains(target) && targets.contains(frame.member());
            if (!(isRecursive && isDecorator(frame.member()) && isDecorator(target))) {
                results.addAll(claimed(plain, target, target(plain, target, state)));
            }
        }
        if (run.model.spring().wiring().hasUnlistedTarget(frame.body(), call)) {
            results.addAll(run.libraries.unknown(plain, state));
        }
        return results;
    }

    /** Whether a method only hands its call on to another implementation, as {@code return next.complete(job)} does. */
    private boolean isDecorator(Member method) {
        CallGraph graph = run.model.graph();
        TypedBody body = graph.body(method);
        List<Expression.Call> calls = body.syntax().calls().stream()
                .filter(call -> run.model.reachesDatabase(body, call))
                .toList();
        if (calls.size() != 1) {
            // A further layer would repeat its other use of the database.
            return false;
        }
        Expression.Call next = calls.get(0);
        boolean mayRunBoth = body.targets(next).contains(method)
                && body.targetsWithBody(next).size() > 1;
        if (!mayRunBoth || body.field(body.receiver(next)).isEmpty()) {
            // Without another implementation in a field, the method really calls itself.
            return false;
        }
        for (int i = 0; i < next.arguments().size(); i++) {
            Expression argument = next.arguments().get(i);
            if (graph.parameter(new Mention(method, argument)) != i
                    || body.syntax().isReassigned(argument)) {
                // Each layer could then work on another job, or with another epoch.
                return false;
            }
        }
        // A result of its own could hide a failed claim check.
        return body.syntax().results(method.method()).stream()
                .allMatch(result -> body.syntax().sources().ends(result).equals(List.of(next)));
    }

    /** Whether a call on a closure runs its code, rather than a method that it inherits. */
    private boolean runsCodeOf(TrackedClosure closure, Invocation call) {
        if (closure.code() instanceof Expression.New made
                && !made.body().orElseThrow().methods().get(0).name().equals(call.name())) {
            return false;
        }
        List<String> types = run.model.module().withSupertypes(call.owner());
        List<Member> inherited = call.targets().stream()
                .filter(each -> types.contains(each.className()))
                .toList();
        return inherited.isEmpty()
                ? PlainCalls.runsFunction(call.name())
                : inherited.stream().allMatch(each -> !each.hasBody());
    }

    /** Listeners, and the tasks that a library is given, run at a time that is not known. */
    private State indirect(Invocation invocation, State before) {
        Frame frame = invocation.frame();
        State state = before;
        for (Member callee : run.model.indirectCallees(frame.body(), invocation.call())) {
            // A listener that waits for the commit cannot release a lock before it.
            boolean mayDisturb = run.model.has(callee, Effect.DATABASE)
                    && !FrameworkCalls.of(run.model.graph()).runsAfterTransaction(callee);
            if (run.goal.isReachedFrom(callee) || (state.isInTransaction() && mayDisturb)) {
                List<TrackedValue> given = Collections.nCopies(
                        callee.method().parameters().size(), TrackedValue.from(invocation.operands()));
                state = run.detached.interpret(frame, invocation.span(), state, false, (inner, start) -> {
                    Invocation later = new Invocation(inner, invocation.call(), TrackedValue.UNKNOWN, given, Set.of());
                    return body(later, callee, start);
                });
            } else if (run.model.has(callee, Effect.DATABASE)) {
                run.skippedCallees++;
            }
        }
        return state;
    }

    private List<State.Result> target(Invocation invocation, Member target, State state) {
        Frame frame = invocation.frame();
        boolean isStatement = run.model.sql().declared().isDeclaration(target);
        if (!isStatement && (!run.callees.isFollowed(invocation, target, state) || !target.hasSourceBody())) {
            return opaque(invocation, target, state);
        }
        ProxyPassage known = run.model.spring().passage(frame.member(), invocation.call(), target);
        ProxyPassage proxied = known == ProxyPassage.UNKNOWN
                        && !state.isInTransaction()
                        && new AssumedCalls(run).passesProxy(invocation, target)
                ? ProxyPassage.ALWAYS
                : known;
        return run.boundaries.enter(
                frame,
                target,
                invocation.span(),
                proxied,
                invocation.receiver(),
                state,
                (inner, self, start) -> isStatement
                        ? run.database.declared(invocation.in(inner, self), target, start)
                        : run.callees.onlySends(invocation, target, start)
                                ? sent(invocation.in(inner, self), target, start)
                                : body(invocation.in(inner, self), target, start));
    }

    private List<State.Result> sent(Invocation invocation, Member target, State entry) {
        State state = run.model.has(target, Effect.MAY_COMMIT)
                ? run.ends.mayCommit(entry, Gap.mayCommit("a statement of " + target.sourceName()))
                : entry;
        State failed = state.updateAll(Transaction::restarted);
        invocation.frame().exits().raise(failed, ThrownType.OF_DATABASE);
        run.model.thrownBy(target).forEach(type -> invocation.frame().exits().raise(failed, ThrownType.anyOf(type)));
        return opaque(invocation, target, state);
    }

    List<State.Result> body(Invocation invocation, Member target, State entry) {
        Frame frame = invocation.frame();
        Expression.Call call = invocation.call();
        if (!target.hasSourceBody()) {
            return opaque(invocation, target, entry);
        }
        Gap limit = run.stack.limitFor(target).orElse(null);
        if (limit != null) {
            if (run.goal.isReachedFrom(target)
                    || (run.tracker.stores.isPresent()
                            && invocation.operands().stream()
                                    .anyMatch(each -> each.object() instanceof RowValue.Whole))) {
                run.hooks.sites.giveUp(frame.root(call), limit, invocation);
            }
            return opaque(
                    invocation,
                    target,
                    run.model.has(target, Effect.DATABASE) ? run.ends.mayCommit(entry, limit) : entry);
        }
        State state = run.database.changeEntity(frame, call, invocation.receiver(), invocation.operands(), entry);
        Frame.Call callee = new Frame.Call(
                run.model.graph().body(target),
                run.stack.place(frame, call.span(), target),
                call.name().equals(BodySyntax.CONSTRUCTOR)
                        ? invocation.receiver().holding(null)
                        : invocation.receiver(),
                Optional.of(frame.root(call)),
                ClaimId.union(frame.call().sites(), invocation.sites()),
                Stream.concat(frame.call().callers().stream(), Stream.of(new Position(frame.member(), call.span())))
                        .toList());
        List<State.Result> results = run.method(frame, callee, invocation.arguments(), state);
        return call.name().equals(BodySyntax.CONSTRUCTOR)
                ? results.stream()
                        .map(each -> run.libraries.derived(invocation, each.state()))
                        .toList()
                : results;
    }

    /**
     * A method that is not followed may throw what it declares, and gives a value that depends on all of its operands.
     */
    private List<State.Result> opaque(Invocation invocation, Member target, State entry) {
        Frame frame = invocation.frame();
        State state = run.database.changeEntity(
                frame,
                invocation.call(),
                invocation.receiver(),
                invocation.operands(),
                run.detached.escape(frame, invocation.arguments(), entry));
        state = run.handles.handOver(invocation, state);
        state = run.tracker.loaded.advised(frame, target, state);
        boolean queries = run.model.has(target, Effect.DATABASE);
        run.skippedCallees += queries ? 1 : 0;
        if (run.followsRows && run.model.has(target, Effect.LOADS_JOBS)) {
            state = run.tracker.loaded.add(frame, invocation.span(), PathMark.Loaded.How.POSSIBLY, state);
        }
        if (target.isCompiled() && queries) {
            state = run.ends.mayCommit(state, Gap.UNFOLLOWED);
        }
        if (!CalleeSelection.isGetter(invocation, target)) {
            run.failures.ofMethod(frame, target, state);
        }
        State.Result result = run.libraries.derived(invocation, state);
        if (!target.isCompiled()
                && !target.method().isVoid()
                && run.model.buffers().areReadBy(target)) {
            result = result.with(result.value().ofEarlierJob());
        }
        boolean returnsUnclaimed =
                (result.value().claims().isEmpty() || (queries && run.model.has(target, Effect.SEARCHES_JOBS)))
                        && !target.method().isVoid();
        boolean findsJobs = queries
                && returnsUnclaimed
                && (run.model.has(target, Effect.READS_JOBS) || run.model.sql().mayLeadToJob(invocation.type()));
        return List.of(
                queries
                        ? result.with(
                                ConnectionHandles.loaded(frame, result.value()).asCandidate(findsJobs))
                        : result);
    }

    /** The result of a claim method is a new claim. A bare epoch belongs together with the key that was claimed. */
    private List<State.Result> claimed(Invocation invocation, Member target, List<State.Result> results) {
        Callee callee = run.model.callee(target);
        Frame frame = invocation.frame();
        StaticType type = invocation.type();
        ClaimTypes.Count count = run.model.types().of(type);
        if (!run.model.claims(target) || callee.isVoid()) {
            return results;
        }
        boolean many = count == ClaimTypes.Count.MANY || (type.isContainer() && !ClaimTypes.isOptional(type.name()));
        return results.stream()
                .map(each -> run.fresh(
                        frame,
                        invocation.span(),
                        many,
                        each.with(TrackedValue.INPUT
                                .asEpoch(count == ClaimTypes.Count.NONE)
                                .is(each.value().constant()))))
                .map(each -> {
                    run.keys.claimed(each.value().claims(), invocation.arguments());
                    State state = run.ownClaims.returned(
                            each.value().claims().iterator().next(),
                            run.tracker.loaded.add(frame, invocation.span(), PathMark.Loaded.How.ITSELF, each.state()));
                    for (Expression key : invocation.call().arguments()) {
                        for (LocalVariable variable :
                                frame.syntax().variable(key).stream().toList()) {
                            TrackedValue old = state.get(frame.slot(variable));
                            TrackedValue value = count == ClaimTypes.Count.NONE
                                    ? TrackedValue.INPUT
                                            .with(each.value().claims())
                                            .named(old.identity())
                                    : old.without(TrackedValue.Taint.CANDIDATE);
                            // Of a list of keys, the claim may have won only some.
                            StaticType given = frame.body().type(key);
                            state = state.with(
                                    frame.slot(variable),
                                    value.asCandidate(
                                            given.isContainer() || given.name().endsWith("[]")));
                        }
                    }
                    return run.goal.claimed(state.giving(each.value()));
                })
                .toList();
    }
}
