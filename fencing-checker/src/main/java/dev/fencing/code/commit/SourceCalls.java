package dev.fencing.code.commit;

import dev.fencing.code.calls.TypedBody;
import dev.fencing.code.execution.Passage;
import dev.fencing.code.library.Containers;
import dev.fencing.code.library.PlainCalls;
import dev.fencing.code.library.StatementApis;
import dev.fencing.code.library.Transactions;
import dev.fencing.code.resolve.Member;
import dev.fencing.code.resolve.StaticType;
import dev.fencing.code.scope.BodySyntax;
import dev.fencing.code.scope.LocalVariable;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.Span;
import dev.fencing.code.tree.Statement;
import dev.fencing.code.tree.Trees;
import dev.fencing.code.value.Callee;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Evaluates calls, and follows those into the application's own methods that matter to a transaction. */
record SourceCalls(Interpreter run) {

    /** A call whose operands have been evaluated. */
    record Invocation(Frame frame, Expression.Call call, Tracked receiver, List<Tracked> arguments, Set<Site> sites) {

        List<Tracked> operands() {
            return Stream.concat(Stream.of(receiver), arguments.stream()).toList();
        }

        String owner() {
            return frame.body().owner(call);
        }

        String name() {
            return call.name();
        }

        TypedBody body() {
            return frame.body();
        }

        Span span() {
            return call.span();
        }

        Position position() {
            return new Position(frame.member(), span());
        }

        StaticType type() {
            return body().type(call);
        }

        List<Member> targets() {
            return body().targets(call);
        }

        Stream<Closure> closures() {
            return arguments.stream().flatMap(each -> each.closure().stream());
        }

        /** Returns the positions of the arguments that have both a value and an expression. */
        IntStream positions() {
            return IntStream.range(
                    0, Math.min(arguments.size(), call.arguments().size()));
        }

        Invocation in(Frame other, Tracked object) {
            return new Invocation(other, call, object, arguments, sites);
        }
    }

    List<State.Result> call(Frame frame, Expression.Call call, State entry) {
        boolean isStatic = call.name().equals(BodySyntax.CONSTRUCTOR)
                || frame.body().types().isStatic(call);
        List<Expression> operands = Stream.concat(
                        call.receiver().filter(any -> !isStatic).stream(), call.arguments().stream())
                .toList();
        List<State.Result> results = new ArrayList<>();
        for (State state : run.expressions.operands(frame, operands, entry)) {
            Tracked receiver = call.receiver().isEmpty()
                    ? frame.call().self()
                    : isStatic
                            ? Tracked.INPUT
                            : state.get(frame.slot(call.receiver().get().span()));
            List<Tracked> arguments = ExpressionInterpreter.valuesOf(frame, call.arguments(), state);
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
    List<State.Result> reference(Frame frame, Closure closure, List<Tracked> arguments, State state) {
        Expression.Call call = frame.syntax().asCall(closure.code());
        List<Member> targets = frame.body().targets(call);
        boolean isUnbound = closure.receiver().isEmpty()
                && !arguments.isEmpty()
                && !call.name().equals(BodySyntax.CONSTRUCTOR)
                && targets.stream().noneMatch(each -> each.method().parameters().size() == arguments.size());
        return apply(
                frame,
                call,
                isUnbound ? arguments.get(0) : closure.receiver().orElse(Tracked.INPUT),
                isUnbound ? arguments.subList(1, arguments.size()) : arguments,
                state);
    }

    /** A call that is made for its effect may store any of its operands in the others. */
    private State stored(Frame frame, Expression.Call call, List<Expression> operands, State before) {
        boolean stores = PlainCalls.stores(call.name());
        if ((frame.syntax().isUsed(call) && !stores) || run.model.sql.isStatement(frame.body(), call)) {
            return before;
        }
        boolean hasSource = frame.body().targets(call).stream().anyMatch(Member::hasBody);
        List<Tracked> values = ExpressionInterpreter.valuesOf(frame, operands, before);
        State state = before;
        for (Expression operand :
                hasSource || call.receiver().isEmpty() || frame.body().types().isStatic(call)
                        ? operands
                        : List.of(Trees.root(call))) {
            StaticType type = frame.body().type(operand);
            Tracked value = frame.variable(operand).map(before::get).orElse(Tracked.UNKNOWN);
            boolean isData =
                    type.isContainer() || stores || (hasSource && !run.model.reachesDatabase(frame.body(), call));
            // A template gives each statement an object of its own, and keeps none of its values.
            if (isData
                    && !Transactions.joins(type.name())
                    && !Containers.isValue(type.name())
                    && run.model.types.of(type) != ClaimTypes.Count.ONE
                    && (value.connection().isNone() || !StatementApis.keepsConnection(type.name()))
                    && (hasSource || stores || Containers.mutates(call.name()))) {
                state = run.expressions.absorb(frame, operand, values, state);
            }
        }
        return state;
    }

    private List<State.Result> apply(
            Frame frame, Expression.Call call, Tracked receiver, List<Tracked> arguments, State entry) {
        Invocation invocation = new Invocation(
                frame,
                call,
                receiver,
                arguments,
                run.goal.sitesAt(run.root(frame, call), frame.body(), Optional.of(call)));
        if (frame.call().root().isEmpty()) {
            run.goal.called(invocation, run.keys);
        }
        if (receiver.closure().filter(each -> runsCodeOf(each, invocation)).isPresent()) {
            // The origin of a bare number is not followed into a callback.
            return run.closure(
                    frame,
                    receiver.closure().get(),
                    arguments.stream().map(each -> each.asEpoch(false)).toList(),
                    entry);
        }
        State state = indirect(invocation, run.escape(frame, List.of(receiver), entry));
        List<Member> targets = run.model.targets(frame.body(), call);
        Invocation plain = invocation.in(frame, receiver.closure().isPresent() ? receiver.holding(null) : receiver);
        if (targets.isEmpty()) {
            return run.libraries.call(plain, state);
        }
        List<State.Result> results = new ArrayList<>();
        targets.forEach(target -> results.addAll(claimed(plain, target, target(plain, target, state))));
        if (run.model.wiring().hasUnlistedTarget(frame.body(), call)) {
            results.addAll(run.libraries.unknown(plain, state));
        }
        return results;
    }

    /** Whether a call on a closure runs its code, rather than a method that it inherits. */
    private boolean runsCodeOf(Closure closure, Invocation call) {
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
            if (run.goal.isReachedFrom(callee) || (state.isInTransaction() && run.model.has(callee, Effect.DATABASE))) {
                List<Tracked> given =
                        Collections.nCopies(callee.method().parameters().size(), Tracked.from(invocation.operands()));
                state = run.detached(frame, invocation.span(), state, false, (inner, start) -> {
                    Invocation later = new Invocation(inner, invocation.call(), Tracked.UNKNOWN, given, Set.of());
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
        boolean isStatement = run.model.sql.declared.isDeclaration(target);
        if (!isStatement && (!isFollowed(invocation, target, state) || target.isCompiled() || !target.hasBody())) {
            return opaque(invocation, target, state);
        }
        Passage proxied = run.model.passage(frame.member(), invocation.call(), target);
        return run.boundaries.enter(
                frame,
                target,
                invocation.span(),
                proxied,
                invocation.receiver(),
                state,
                (inner, self, start) -> isStatement
                        ? run.database.declared(invocation.in(inner, self), target, start)
                        : onlySends(invocation, target, start)
                                ? sent(invocation.in(inner, self), target, start)
                                : body(invocation.in(inner, self), target, start));
    }

    private boolean isFollowed(Invocation invocation, Member target, State state) {
        return matters(invocation, target, state)
                || (run.goal.followsDatabase() && state.isInTransaction() && run.model.has(target, Effect.DATABASE));
    }

    /**
     * Whether a callee can count as one statement. While a write waits for its check, the exact exceptions matter too.
     */
    private boolean onlySends(Invocation invocation, Member target, State state) {
        return !matters(invocation, target, state)
                && state.transactions().values().stream()
                        .flatMap(Transaction::unchecked)
                        .findAny()
                        .isEmpty()
                && !(run.followsRows && run.model.has(target, Effect.LOADS_JOBS))
                && !run.model.has(target, Effect.INTERFERES)
                && !run.model.effects.runsGivenSql(target);
    }

    private List<State.Result> sent(Invocation invocation, Member target, State entry) {
        State state = run.model.has(target, Effect.MAY_COMMIT)
                ? run.mayCommit(entry, Gap.mayCommit("a statement of " + Gap.name(target)))
                : entry;
        State failed = state.updateAll(Transaction::restarted);
        invocation.frame().exits().raise(failed, Thrown.OF_DATABASE);
        run.model.thrownBy(target).forEach(type -> invocation.frame().exits().raise(failed, Thrown.anyOf(type)));
        return opaque(invocation, target, state);
    }

    /** Whether a callee has a part in the proof, apart from the statements that it sends. */
    private boolean matters(Invocation invocation, Member target, State state) {
        TransactionModel model = run.model;
        List<Statement> code =
                target.method().body().map(Statement.Block::statements).orElse(List.of());
        boolean isTested = !model.module()
                        .isThrown(
                                target.isConstructor()
                                        ? target.className()
                                        : model.callee(target).result())
                && invocation
                        .positions()
                        .anyMatch(i -> invocation.arguments().get(i).constant().mayTellResult()
                                && !(invocation.call().arguments().get(i) instanceof Expression.Value));
        boolean givesClaim = !model.claims(target)
                && !invocation.name().equals(BodySyntax.CONSTRUCTOR)
                && !isGetter(invocation, target)
                && (model.types.holdsClaims(invocation.type())
                        || (!target.method().isVoid() && model.claimMethods().areReachedFrom(target)));
        boolean hasSites = !invocation.sites().isEmpty()
                || !invocation.frame().call().sites().isEmpty();
        boolean isInUse = state.isInTransaction() || hasSites;
        return run.goal.isReachedFrom(target)
                || run.goal.needs(target, state)
                || givesClaim
                || (invocation.operands().stream().anyMatch(run.rows::matters) && !isGetter(invocation, target))
                || (run.goal.followsDatabase()
                        && ((hasSites && model.has(target, Effect.DATABASE))
                                || (isInUse && isTested)
                                || (hasSites && run.goal.needsStores())
                                || (!code.isEmpty() && code.get(code.size() - 1) instanceof Statement.Throw)
                                || StatementApis.keepsConnection(
                                        model.callee(target).result())
                                || invocation.operands().stream()
                                        .anyMatch(each -> each.closure().isPresent()
                                                || !each.connection().isNone()
                                                || !each.handle().prepared().isEmpty())));
    }

    private static boolean isGetter(Invocation invocation, Member target) {
        return invocation.arguments().isEmpty()
                && Trees.onlyResult(target.method())
                        .filter(each -> !Trees.nameOf(each).isEmpty())
                        .isPresent();
    }

    private List<State.Result> body(Invocation invocation, Member target, State entry) {
        Frame frame = invocation.frame();
        Expression.Call call = invocation.call();
        if (!target.hasBody() || target.isCompiled()) {
            return opaque(invocation, target, entry);
        }
        Gap limit = run.limitFor(target).orElse(null);
        if (limit != null) {
            if (run.goal.isReachedFrom(target)
                    || (run.goal.needsStores()
                            && invocation.operands().stream()
                                    .anyMatch(each -> each.object() instanceof RowValue.Whole))) {
                run.goal.giveUp(run.root(frame, call), limit, invocation);
            }
            return opaque(
                    invocation, target, run.model.has(target, Effect.DATABASE) ? run.mayCommit(entry, limit) : entry);
        }
        State state = run.database.changeEntity(frame, call, invocation.receiver(), invocation.operands(), entry);
        Frame.Call callee = new Frame.Call(
                run.model.graph.body(target),
                run.place(frame, call.span(), target),
                call.name().equals(BodySyntax.CONSTRUCTOR)
                        ? invocation.receiver().holding(null)
                        : invocation.receiver(),
                Optional.of(run.root(frame, call)),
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
                run.escape(frame, invocation.arguments(), entry));
        state = run.handles.handOver(invocation, state);
        boolean queries = run.model.has(target, Effect.DATABASE);
        run.skippedCallees += queries ? 1 : 0;
        if (run.followsRows && run.model.has(target, Effect.LOADS_JOBS)) {
            state = run.loaded.add(frame, invocation.span(), Mark.Loaded.How.POSSIBLY, state);
        }
        if (target.isCompiled() && queries) {
            state = run.mayCommit(state, Gap.UNFOLLOWED);
        }
        if (!isGetter(invocation, target)) {
            run.failures.ofMethod(frame, target, state);
        }
        State.Result result = run.libraries.derived(invocation, state);
        if (!target.isCompiled() && !target.method().isVoid() && run.model.buffers.areReadBy(target)) {
            result = result.with(result.value().ofEarlierJob());
        }
        boolean findsJobs = queries
                && result.value().claims().isEmpty()
                && !target.method().isVoid()
                && (run.model.has(target, Effect.READS_JOBS) || run.model.sql.mayLeadToJob(invocation.type()));
        return List.of(
                queries ? result.with(Handles.loaded(frame, result.value()).asCandidate(findsJobs)) : result);
    }

    /** The result of a claim method is a new claim. A bare epoch belongs together with the key that was claimed. */
    private List<State.Result> claimed(Invocation invocation, Member target, List<State.Result> results) {
        Callee callee = run.model.callee(target);
        Frame frame = invocation.frame();
        StaticType type = invocation.type();
        ClaimTypes.Count count = run.model.types.of(type);
        if (!run.model.claims(target) || callee.isVoid()) {
            return results;
        }
        boolean many = count == ClaimTypes.Count.MANY || (type.isContainer() && !ClaimTypes.isOptional(type.name()));
        return results.stream()
                .map(each -> run.fresh(
                        frame,
                        invocation.span(),
                        many,
                        each.with(Tracked.INPUT
                                .asEpoch(count == ClaimTypes.Count.NONE)
                                .is(each.value().constant()))))
                .map(each -> {
                    run.keys.claimed(each.value().claims(), invocation.arguments());
                    State state = run.ownClaims.returned(
                            each.value().claims().iterator().next(),
                            run.loaded.add(frame, invocation.span(), Mark.Loaded.How.ITSELF, each.state()));
                    for (Expression key : invocation.call().arguments()) {
                        for (LocalVariable variable :
                                frame.syntax().variable(key).stream().toList()) {
                            Tracked old = state.get(frame.slot(variable));
                            Tracked value = count == ClaimTypes.Count.NONE
                                    ? Tracked.INPUT.with(each.value().claims()).named(old.identity())
                                    : old.without(Tracked.Taint.CANDIDATE);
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
