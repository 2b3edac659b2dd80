package dev.fencing.java.claims.transactions.interpreter;

import dev.fencing.java.claims.transactions.claimcheck.BuiltObjects;
import dev.fencing.java.claims.transactions.claimcheck.CallStack;
import dev.fencing.java.claims.transactions.claimcheck.CheckedClaims;
import dev.fencing.java.claims.transactions.claimcheck.ClaimKeys;
import dev.fencing.java.claims.transactions.claimcheck.OwnClaims;
import dev.fencing.java.claims.transactions.claimcheck.ValueNumbering;
import dev.fencing.java.claims.transactions.model.TransactionModel;
import dev.fencing.java.claims.transactions.rows.RowListener;
import dev.fencing.java.claims.transactions.rows.RowTracker;
import dev.fencing.java.claims.transactions.state.ClaimId;
import dev.fencing.java.claims.transactions.state.Exits;
import dev.fencing.java.claims.transactions.state.Frame;
import dev.fencing.java.claims.transactions.state.State;
import dev.fencing.java.claims.transactions.state.TrackedClosure;
import dev.fencing.java.claims.transactions.state.TrackedValue;
import dev.fencing.java.flow.evaluation.ClaimTypes;
import dev.fencing.java.jobs.execution.ProxyPassage;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.StaticType;
import dev.fencing.java.syntax.scope.LocalVariable;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Method;
import dev.fencing.java.syntax.tree.Parameter;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.syntax.tree.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Runs a method on abstract {@linkplain State states}, together with the callees that matter to its transactions. A
 * claim check splits a path in two: one holds the lock, and the other has the value that says "no row". So nothing
 * needs to recognise how the code tests that value. If the test is not understood, the second path goes on, and the
 * proof fails.
 *
 * <pre>{@code
 * int count = jobs.complete(job);   // two states: 1 with the lock, and 0 without
 * if (count == 0) return;           // the second leaves
 * invoices.insert(job);             // only the first arrives
 * }</pre>
 *
 * <p>It walks the tree, because the edges of a control-flow graph have no exception types, and do not close resources.
 * It assumes nothing about the transaction in which the first method is called.
 */
final class Interpreter {

    final Prover prover;
    final TransactionModel model;
    final Goal goal;
    final Hooks hooks;

    final StatementInterpreter statements = new StatementInterpreter(this);
    final ExpressionInterpreter expressions = new ExpressionInterpreter(this);
    final SourceCalls calls = new SourceCalls(this);
    final CalleeSelection callees = new CalleeSelection(this);
    final LibraryCalls libraries = new LibraryCalls(this);
    final DatabaseCalls database = new DatabaseCalls(this);
    final ConnectionHandles handles = new ConnectionHandles(this);
    final ConnectionCalls connections = new ConnectionCalls(this);
    final PossibleExceptions failures = new PossibleExceptions(this);
    final Boundaries boundaries = new Boundaries(this);
    final TransactionEnds ends = new TransactionEnds(this);
    final DetachedCode detached = new DetachedCode(this);
    private final RepeatedCalls repeated = new RepeatedCalls(this);

    final CallStack stack;
    final BuiltObjects built = new BuiltObjects();
    final ClaimKeys keys;
    final ValueNumbering identities;
    final CheckedClaims checks;
    final OwnClaims ownClaims;
    final RowTracker tracker;

    /** Whether the callees that use the database are followed, and not only those that give claims. */
    final boolean followsDatabase;

    final boolean followsRows;
    final boolean trustsWiring;

    /** Counts the calls of methods that use the database and were not followed. */
    int skippedCallees;

    Interpreter(Prover prover, Goal goal, Hooks hooks, Member first) {
        this.prover = prover;
        this.model = prover.model();
        this.goal = goal;
        this.hooks = hooks;
        this.followsDatabase = !(goal instanceof OperandGoal);
        this.followsRows = goal instanceof RowListener
                || (followsDatabase && model.effects().reachesJavaCheck(first));
        this.trustsWiring = hooks.sites.trustsWiring();
        this.stack = new CallStack(model, first);
        this.keys = new ClaimKeys(model, built, hooks.pairings);
        this.identities = new ValueNumbering(model, stack, built, keys);
        this.checks = new CheckedClaims(model, built, keys, hooks.flaws, hooks.sites.countsClaims());
        this.ownClaims = new OwnClaims(model, stack, hooks.sites.countsClaims());
        this.tracker = new RowTracker(model, stack, keys, checks, hooks.rows, followsRows);
    }

    /** Runs the first method, and runs it again for as long as it learns something that its earlier code needed. */
    void run(ProxyPassage proxied) {
        int known;
        do {
            known = learnt();
            hooks.rows.judge().restart();
            new FirstMethod(this, stack.first()).interpret(proxied);
        } while (learnt() > known);
    }

    private int learnt() {
        return keys.knownBatches() + tracker.comparisons.knownTests();
    }

    String qualified(Frame frame, String type) {
        return model.module().qualified(type, frame.member().in());
    }

    List<State.Result> method(Frame caller, Frame.Call call, List<TrackedValue> arguments, State state) {
        RepeatedCalls.Outcome outcome = repeated.of(
                call, caller.scope(), arguments, state, entry -> outcome(call, caller.scope(), arguments, entry));
        outcome.exits().forEach(caller.exits()::add);
        return outcome.results();
    }

    private RepeatedCalls.Outcome outcome(
            Frame.Call call, Frame.Scope scope, List<TrackedValue> arguments, State state) {
        Member member = call.body().member();
        Frame frame = new Frame(call, call.id(), scope, model.checkedIn(member), new Exits());
        stack.enter(member);
        List<State.Result> results = prover.longCalls.run(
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
        stack.leave();
        return new RepeatedCalls.Outcome(
                tracker.stores.map(each -> each.claimedRows().returned(member, results)).orElse(results).stream()
                        .map(each -> each.state().leave(call.id()).giving(each.value()))
                        .toList(),
                frame.exits().all().stream()
                        .map(exit -> exit.in(exit.state().leave(call.id())))
                        .toList());
    }

    /** Runs a closure on the thread and in the transaction of the code that calls it. */
    List<State.Result> closure(Frame caller, TrackedClosure closure, List<TrackedValue> arguments, State state) {
        Frame home = closure.definedIn();
        Frame frame = new Frame(
                        home.call(),
                        stack.place(caller, closure.code().span()),
                        caller.scope(),
                        home.checked(),
                        new Exits())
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
            Frame frame, List<Parameter> parameters, Statement code, List<TrackedValue> arguments, State entry) {
        State state = entry;
        for (int i = 0; i < parameters.size(); i++) {
            Parameter parameter = parameters.get(i);
            List<TrackedValue> rest = arguments.subList(Math.min(i, arguments.size()), arguments.size());
            TrackedValue value = parameter.many() || rest.isEmpty()
                    ? TrackedValue.from(parameter.many() ? rest : arguments)
                    : rest.get(0);
            if (parameter.many() || frame.syntax().isReassigned(parameter)) {
                state = detached.escape(frame, parameter.many() ? rest : List.of(value), state);
                value = value.closure().isPresent() ? value.holding(null) : value;
            }
            state = assign(frame, frame.syntax().declaredBy(parameter), parameter.span(), state.giving(value));
        }
        List<State.Result> results = new ArrayList<>();
        Span end = new Span(code.span().end() - 1, code.span().end());
        statements
                .run(frame, code, List.of(state))
                .forEach(each -> results.add(each.at(frame, end).giving(TrackedValue.UNKNOWN)));
        results.addAll(frame.exits().take(Exits.Kind.RETURN, List.of("")));
        return State.Result.merge(results);
    }

    State assign(Frame frame, LocalVariable variable, Span at, State.Result value) {
        State.Result named = identities.named(frame, at, value);
        return named.state().with(frame.slot(variable), named.value());
    }

    /** Gives a value a claim of its own if its type holds one, and it is not that of the values that it comes from. */
    State.Result typed(Frame frame, Span at, StaticType type, State.Result result) {
        ClaimTypes.Count count = model.types().of(type);
        TrackedValue value = result.value();
        boolean isNew = switch (count) {
            case NONE -> false;
            case ONE ->
                value.claims().isEmpty()
                        ? value.exact()
                        : value.claims().stream().anyMatch(ClaimId::many);
            case MANY -> value.claims().stream().noneMatch(ClaimId::many);
        };
        if (!isNew) {
            return result;
        }
        State.Result own = fresh(frame, at, count == ClaimTypes.Count.MANY, result);
        boolean isParameter = frame.context() == 0;
        return !isParameter && value.claims().stream().allMatch(keys::isLookedUp) ? keys.lookedUp(own) : own;
    }

    State.Result fresh(Frame frame, Span at, boolean many, State.Result result) {
        ClaimId claim = new ClaimId(stack.place(frame, at), many);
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
                                && !model.sql().isBound(frame.member(), slot.at())));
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
