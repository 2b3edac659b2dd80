package dev.fencing.code.commit;

import dev.fencing.budget.Budget;
import dev.fencing.code.calls.TypedBody;
import dev.fencing.code.execution.Passage;
import dev.fencing.code.library.StatementApis;
import dev.fencing.code.resolve.EpochTypes;
import dev.fencing.code.resolve.Member;
import dev.fencing.code.resolve.StaticType;
import dev.fencing.code.scope.LocalVariable;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.Method;
import dev.fencing.code.tree.Parameter;
import dev.fencing.code.tree.Span;
import dev.fencing.code.tree.Statement;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Runs a method on abstract {@linkplain State states}, together with the callees that matter to its transactions. A
 * claim check splits a path in two: one holds the lock, and the other has the value that says "no row". So nothing
 * needs to recognise how the code tests that value. If the test is not understood, the second path goes on, and the
 * proof fails.
 *
 * <p>It walks the tree, because the edges of a control-flow graph have no exception types, and do not close resources.
 * It assumes nothing about the transaction in which the first method is called.
 */
final class Interpreter {

    static final int MAX_DEPTH = 40;

    final TransactionModel model;
    final Goal goal;
    final Member first;
    final StatementInterpreter statements = new StatementInterpreter(this);
    final ExpressionInterpreter expressions = new ExpressionInterpreter(this);
    final SourceCalls calls = new SourceCalls(this);
    final LibraryCalls libraries = new LibraryCalls(this);
    final DatabaseCalls database = new DatabaseCalls(this);
    final Handles handles = new Handles(this);
    final ConnectionCalls connections = new ConnectionCalls(this);
    final Failures failures = new Failures(this);
    final Identities identities = new Identities(this);
    final ClaimKeys keys = new ClaimKeys(this);
    final OwnClaims ownClaims = new OwnClaims(this);
    final Boundaries boundaries = new Boundaries(this);
    final Rows rows = new Rows(this);
    final RowQueries queries = new RowQueries(this);
    final RowTests tests = new RowTests(this);
    final EpochComparisons comparisons = new EpochComparisons(this);
    final RowChanges changes = new RowChanges(this);
    final LoadedJobs loaded = new LoadedJobs(this);
    final boolean followsRows;

    /** Counts the calls of methods that use the database and were not followed. */
    int skippedCallees;

    private final Map<List<Object>, Integer> places = new HashMap<>();
    private final List<Member> active = new ArrayList<>();

    private Interpreter(TransactionModel model, Goal goal, Member first) {
        this.model = model;
        this.goal = goal;
        this.first = first;
        this.followsRows = goal.followsRows(model, first);
    }

    /** Runs a method with unknown arguments, and returns whether that finished within its budget. */
    static boolean run(TransactionModel model, Goal goal, Member member, Passage proxied) {
        boolean isComplete = new Budget().attempt(() -> {
            Interpreter interpreter = new Interpreter(model, goal, member);
            int known;
            do {
                known = interpreter.learnt();
                goal.restart();
                interpreter.run(proxied);
            } while (interpreter.learnt() > known);
        });
        if (!isComplete) {
            goal.giveUp(member.method().span(), Gap.TOO_LONG);
        }
        return isComplete;
    }

    private int learnt() {
        return keys.knownBatches() + comparisons.knownTests();
    }

    private void run(Passage proxied) {
        TypedBody body = model.graph.body(first);
        Frame frame = new Frame(
                new Frame.Call(body, 0, Tracked.INPUT, Optional.empty(), Set.of(), List.of()),
                0,
                Frame.Scope.START,
                List.of(),
                new Exits());
        Span whole = first.method().span();
        boolean isClaim = model.types.of(StaticType.of(first.className())) == ClaimTypes.Count.ONE;
        Tracked self = isClaim
                ? keys.parameter(
                        TypedBody.RECEIVER, place(frame, whole), Tracked.INPUT.with(Set.of(new ClaimId(0, false))))
                : Tracked.INPUT;
        List<Tracked> arguments = new ArrayList<>();
        for (Parameter parameter : first.method().parameters()) {
            arguments.add(keys.parameter(
                    arguments.size(), place(frame, parameter.span()), input(frame, parameter, arguments.size())));
        }
        shareClaim(body, arguments);
        List<State.Result> ends = boundaries.enter(
                frame,
                first,
                whole,
                proxied,
                self,
                State.START,
                (inner, object, state) -> method(
                        inner,
                        new Frame.Call(body, place(frame, whole), object, Optional.empty(), Set.of(), List.of()),
                        arguments,
                        state));
        goal.returned(ends);
        Stream.concat(
                        ends.stream().map(State.Result::state),
                        frame.exits().all().stream().map(Exits.Exit::state))
                .forEach(state -> mayCommit(state, Gap.mayCommit("the caller of " + frame.name())));
    }

    private Tracked input(Frame frame, Parameter parameter, int position) {
        StaticType type = frame.body().typeOf(parameter);
        int place = place(frame, parameter.span());
        if (model.callee(first).epochs().contains(position)) {
            return Tracked.INPUT
                    .with(Set.of(new ClaimId(place, type.isContainer())))
                    .asEpoch(true);
        }
        if (!model.types.holdsClaims(type) && !StatementApis.keepsConnection(type.name()) && !goal.trustsWiring()) {
            return model.earlierValues.of(first, position);
        }
        return StatementApis.keepsConnection(type.name())
                ? Tracked.on(ConnectionId.ofSession(place))
                : typed(frame, parameter.span(), type, State.START.giving(Tracked.INPUT))
                        .value();
    }

    /**
     * A job's row that is passed beside its epoch is one claim with it. {@link CallOperands} finds a caller that passes
     * two.
     */
    private void shareClaim(TypedBody body, List<Tracked> arguments) {
        List<Tracked> epochs = arguments.stream().filter(Tracked::epoch).toList();
        List<Integer> others = IntStream.range(0, arguments.size())
                .filter(i ->
                        !arguments.get(i).epoch() && !arguments.get(i).claims().isEmpty())
                .boxed()
                .toList();
        if (epochs.size() == 1 && others.size() == 1) {
            int position = others.get(0);
            String type = body.typeOf(first.method().parameters().get(position)).name();
            if (EpochTypes.of(model.module()).isRow(type)) {
                arguments.set(
                        position, arguments.get(position).with(epochs.get(0).claims()));
            }
        }
    }

    /** Numbers a place in the code, separately for each chain of calls that leads there. */
    int place(Frame frame, Span at) {
        return places.computeIfAbsent(List.of(frame.context(), at), key -> places.size() + 1);
    }

    /** The same for one of several things at that place, such as the methods that a call may run. */
    int place(Frame frame, Span at, Object target) {
        return places.computeIfAbsent(List.of(frame.context(), at, target), key -> places.size() + 1);
    }

    Span root(Frame frame, Expression code) {
        return frame.call().root().orElse(code.span());
    }

    String qualified(Frame frame, String type) {
        return model.module().qualified(type, frame.member().in());
    }

    /** Returns why one more call of a method is not followed. A helper may be nested in its own callback. */
    Optional<Gap> limitFor(Member member) {
        return active.size() > MAX_DEPTH
                ? Optional.of(Gap.TOO_DEEP)
                : Optional.of(Gap.UNFOLLOWED).filter(any -> Collections.frequency(active, member) > 1);
    }

    /** Returns the methods that are running, outermost first. */
    List<Member> active() {
        return active;
    }

    List<State.Result> method(Frame caller, Frame.Call call, List<Tracked> arguments, State state) {
        Member member = call.body().member();
        Frame frame = new Frame(call, call.id(), caller.scope(), model.checkedIn(member), new Exits());
        active.add(member);
        List<State.Result> results = model.longCalls.run(
                goal,
                call,
                arguments,
                state,
                () -> body(
                        frame,
                        member.method().parameters(),
                        member.method().body().orElseThrow(),
                        arguments,
                        state));
        active.remove(active.size() - 1);
        frame.exits()
                .all()
                .forEach(exit -> caller.exits().add(exit.in(exit.state().leave(call.id()))));
        return new ClaimedRows(this)
                .returned(member, results).stream()
                        .map(each -> each.state().leave(call.id()).giving(each.value()))
                        .toList();
    }

    /** Runs a closure on the thread and in the transaction of the code that calls it. */
    List<State.Result> closure(Frame caller, Closure closure, List<Tracked> arguments, State state) {
        Frame home = closure.definedIn();
        Frame frame = new Frame(
                        home.call(), place(caller, closure.code().span()), caller.scope(), home.checked(), new Exits())
                .catching(caller.checked());
        List<State.Result> results = new ArrayList<>();
        if (closure.code() instanceof Expression.Lambda lambda) {
            results.addAll(body(frame, lambda.parameters(), lambda.body(), arguments, state));
        } else if (closure.code() instanceof Expression.New created) {
            for (Method method : created.body().orElseThrow().methods()) {
                method.body()
                        .ifPresent(code -> results.addAll(body(frame, method.parameters(), code, arguments, state)));
            }
        } else {
            results.addAll(calls.reference(frame, closure, arguments, state));
        }
        frame.exits().all().forEach(caller.exits()::add);
        return State.Result.merge(results);
    }

    private List<State.Result> body(
            Frame frame, List<Parameter> parameters, Statement code, List<Tracked> arguments, State entry) {
        State state = entry;
        for (int i = 0; i < parameters.size(); i++) {
            Parameter parameter = parameters.get(i);
            List<Tracked> rest = arguments.subList(Math.min(i, arguments.size()), arguments.size());
            Tracked value = parameter.many() || rest.isEmpty()
                    ? Tracked.from(parameter.many() ? rest : arguments)
                    : rest.get(0);
            if (parameter.many() || frame.syntax().isReassigned(parameter)) {
                state = escape(frame, parameter.many() ? rest : List.of(value), state);
                value = value.closure().isPresent() ? value.holding(null) : value;
            }
            state = assign(frame, frame.syntax().declaredBy(parameter), parameter.span(), state.giving(value));
        }
        List<State.Result> results = new ArrayList<>();
        Span end = new Span(code.span().end() - 1, code.span().end());
        statements
                .run(frame, code, List.of(state))
                .forEach(each -> results.add(each.at(frame, end).giving(Tracked.UNKNOWN)));
        results.addAll(frame.exits().take(Exits.Kind.RETURN, List.of("")));
        return State.Result.merge(results);
    }

    State assign(Frame frame, LocalVariable variable, Span at, State.Result value) {
        State.Result named = identities.named(frame, at, value);
        return named.state().with(frame.slot(variable), named.value());
    }

    /** Runs the closures among some values as code whose time and thread are unknown. */
    State escape(Frame frame, List<Tracked> values, State before) {
        State state = before;
        for (Closure closure :
                values.stream().flatMap(each -> each.closure().stream()).toList()) {
            List<Tracked> given = Collections.nCopies(Math.max(1, closure.parameters()), Tracked.from(values));
            state = detached(
                    frame, closure.code().span(), state, true, (inner, start) -> closure(inner, closure, given, start));
        }
        return state;
    }

    /**
     * Runs code that may run now, later or on another thread. It cannot rely on the open transactions, but it may end
     * them. {@code maySwallow} is set if whoever runs it may catch its exceptions.
     */
    State detached(
            Frame frame, Span at, State state, boolean maySwallow, BiFunction<Frame, State, List<State.Result>> code) {
        ConnectionId thread = ConnectionId.ofThread(place(frame, at));
        Frame inner = frame.with(new Frame.Scope(
                        thread, thread, ConnectionId.NONE, frame.scope().element(), Optional.of(Gap.CALLBACK)))
                .nested();
        State start = new State(
                state.values(),
                Map.of(ConnectionId.CALLER, Transaction.begin(false).check(Set.of(ClaimId.OF_CALLER))),
                (state.isInTransaction() && !maySwallow
                                ? state.unmarked(Mark.IgnoresCaller.class::isInstance)
                                : state.marked(new Mark.IgnoresCaller()))
                        .marks(),
                state.position());
        List<State> ends = new ArrayList<>();
        int loads = loaded.count();
        int skipped = skippedCallees;
        code.apply(inner, start).forEach(each -> ends.add(each.state()));
        Predicate<State> isDisturbed = end ->
                end.on(ConnectionId.CALLER).filter(probe -> !probe.failed()).isEmpty();
        boolean mayHaveFailed = maySwallow && skippedCallees > skipped;
        boolean disturbs = mayHaveFailed
                || ends.stream().anyMatch(isDisturbed)
                || (maySwallow
                        && inner.exits().all().stream().map(Exits.Exit::state).anyMatch(isDisturbed));
        inner.exits().all().forEach(exit -> ends.add(exit.state()));
        ends.forEach(each -> mayCommit(each, Gap.CALLBACK));
        // The containers that it has filled now depend on its claims.
        State after = loaded.count() > loads ? loaded.add(frame, at, Mark.Loaded.How.POSSIBLY, state) : state;
        for (State end : ends) {
            after = after.absorb(end);
        }
        State result = disturbs ? mayCommit(after, Gap.mayCommit("a callback in " + frame.name())) : after;
        inner.exits()
                .all()
                .forEach(exit -> frame.exits()
                        .add(exit.in(
                                isDisturbed.test(exit.state()) ? result.updateAll(Transaction::restarted) : result)));
        return result;
    }

    /** Returns the state after something that may have committed any of the open transactions. */
    State mayCommit(State state, Gap fault) {
        state.transactions()
                .values()
                .forEach(each -> each.unchecked().forEach(write -> goal.fail(write.site(), fault)));
        state.transactions().values().forEach(rows::commit);
        return state.updateAll(Transaction::restarted);
    }

    /** Ends the transaction of a connection with a commit. */
    State commit(State state, ConnectionId connection, Gap fault) {
        return commit(state, connection, () -> fault);
    }

    State commit(State state, ConnectionId connection, Supplier<Gap> fault) {
        state.on(connection)
                .filter(each -> !each.rollbackOnly())
                .ifPresent(each ->
                        each.unchecked().forEach(write -> goal.fail(write.site(), fault(each, write, fault.get()))));
        state.on(connection).filter(each -> !each.rollbackOnly()).ifPresent(rows::commit);
        return state.on(connection).filter(Transaction::rollbackOnly).isPresent()
                ? state.rolledBack(connection)
                : state.with(connection, Optional.empty());
    }

    private static Gap fault(Transaction transaction, Transaction.Pending write, Gap otherwise) {
        if (write.unchecked().contains(ClaimId.CANDIDATES)
                && !transaction.held().isEmpty()) {
            return Gap.NOT_WON;
        }
        return !transaction.held().isEmpty() ? Gap.OTHER_JOB : write.needsLock() ? Gap.LOCK_LOST : otherwise;
    }

    /** Gives a value a claim of its own if its type holds one, and it is not that of the values that it comes from. */
    State.Result typed(Frame frame, Span at, StaticType type, State.Result result) {
        ClaimTypes.Count count = model.types.of(type);
        Tracked value = result.value();
        boolean isNew = switch (count) {
            case NONE -> false;
            case ONE ->
                value.claims().isEmpty()
                        ? value.exact()
                        : value.claims().stream().anyMatch(ClaimId::many);
            case MANY -> value.claims().stream().noneMatch(ClaimId::many);
        };
        return isNew ? fresh(frame, at, count == ClaimTypes.Count.MANY, result) : result;
    }

    State.Result fresh(Frame frame, Span at, boolean many, State.Result result) {
        ClaimId claim = new ClaimId(place(frame, at), many);
        keys.taken(claim, result.value().claims());
        return identities.named(
                frame,
                at,
                ownClaims
                        .taken(claim, result.value().claims(), result.state().retire(claim))
                        .giving(result.value().with(Set.of(claim))));
    }

    /** Removes what a loop or a lambda sets before it reads it: its operands, and the variables of its element. */
    State withoutLocals(Frame frame, Span code, List<?> elements, State state) {
        List<State.Slot> variables = elements.stream()
                .map(each -> frame.slot(frame.syntax().declaredBy(each)))
                .toList();
        return state.without(
                frame.call().id(),
                slot -> variables.contains(slot)
                        || (slot.name().isEmpty()
                                && code.contains(slot.at())
                                && !model.sql.isBound(frame.member(), slot.at())));
    }

    /** Repeats some code any number of times, and returns the states before each further round. */
    List<State> repeat(List<State> entry, UnaryOperator<List<State>> round) {
        return repeat(entry, state -> state, round);
    }

    /** The same if a round reads only a part of a state. It does not run twice for that part. */
    List<State> repeat(List<State> entry, UnaryOperator<State> read, UnaryOperator<List<State>> round) {
        List<State> head = State.merge(entry);
        Map<Object, State> done = new HashMap<>();
        while (true) {
            List<State> changed = new ArrayList<>();
            for (State state : head) {
                State input = read.apply(state);
                if (!input.equals(done.put(state.key(), input))) {
                    changed.add(state);
                }
            }
            if (changed.isEmpty()) {
                return head;
            }
            head = State.merge(
                    Stream.concat(head.stream(), round.apply(changed).stream()).toList());
        }
    }
}
