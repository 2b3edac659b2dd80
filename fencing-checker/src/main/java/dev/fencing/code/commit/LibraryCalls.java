package dev.fencing.code.commit;

import dev.fencing.code.library.CallbackUse;
import dev.fencing.code.library.Callbacks;
import dev.fencing.code.library.Containers;
import dev.fencing.code.library.PlainCalls;
import dev.fencing.code.library.StatementApis;
import dev.fencing.code.resolve.StaticType;
import dev.fencing.code.scope.BodySyntax;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.Trees;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Evaluates the calls of methods that are not the application's own. */
record LibraryCalls(Interpreter run) {

    List<State.Result> call(SourceCalls.Invocation call, State state) {
        return run.boundaries
                .callback(call, state)
                .or(() -> run.connections.call(call, state))
                .or(() -> run.model.sql().isStatement(call.frame().body(), call.call())
                        ? Optional.of(run.database.direct(call, state))
                        : Optional.empty())
                .or(() -> assertion(call, state))
                .or(() -> inPlace(call, state))
                .or(() -> KnownValues.call(call.owner(), call.name(), call.receiver(), call.arguments())
                        .map(value -> List.of(run.escape(call.frame(), call.arguments(), state)
                                .giving(value))))
                .orElseGet(() -> unknown(call, state));
    }

    /** Any other method may throw, and may run its callbacks at any time. */
    List<State.Result> unknown(SourceCalls.Invocation call, State entry) {
        Frame frame = call.frame();
        State state = run.database.handOver(call, run.escape(frame, call.arguments(), entry));
        state = run.database.changeEntity(frame, call.call(), call.receiver(), call.operands(), state);
        if (!run.model.sql().logs(frame.body(), call.call())
                && frame.body().field(call.call()).isEmpty()) {
            mayThrow(call, state, state);
        }
        return List.of(derived(call, state));
    }

    /** Adds the exceptions of a library, with {@code failed} as the state after one that a database has caused. */
    void mayThrow(SourceCalls.Invocation call, State state, State failed) {
        Frame frame = call.frame();
        String owner = call.owner();
        frame.exits().raise(failed, Thrown.OF_LIBRARY);
        // A function or a future passes on what the application's code has thrown.
        boolean isForeign = PlainCalls.throwsOnlyItsOwn(owner)
                || (call.name().equals(BodySyntax.CONSTRUCTOR)
                        && run.model.module().isThrown(owner))
                || run.model.sql().isStatement(frame.body(), call.call());
        if (!isForeign) {
            frame.exits().raise(state, Thrown.ANY_UNCHECKED);
        }
        if (PlainCalls.throwsSneakily(call.name())) {
            frame.exits().raise(state, Thrown.anyOf(Thrown.EXCEPTION));
        }
        if (owner.startsWith("java.sql.") || owner.startsWith("javax.sql.")) {
            frame.exits().raise(failed, new Thrown("java.sql.SQLException", false, true, false));
        } else if (!isForeign) {
            frame.checked().stream()
                    .filter(type -> run.model.module().type(type).isEmpty()
                            || run.model.graph().isApplication(owner)
                            || !owner.contains("."))
                    .forEach(type -> frame.exits().raise(failed, Thrown.anyOf(type)));
        }
    }

    /** Returns the result of a method whose body is not followed. */
    State.Result derived(SourceCalls.Invocation call, State state) {
        Frame frame = call.frame();
        Tracked receiver = call.receiver();
        boolean creates = call.name().equals(BodySyntax.CONSTRUCTOR);
        boolean isStatic = creates
                || (call.call().receiver().isPresent()
                        && frame.body().types().isStatic(call.call())
                        && !frame.syntax().isReference(call.call()));
        StaticType type = frame.body().type(creates ? call.call().receiver().orElseThrow() : call.call());
        Tracked.Handle handle = run.database.handleOf(call, type);
        if (call.arguments().isEmpty() && !isStatic) {
            boolean measures = Callbacks.flow(call.name()) == Callbacks.Flow.MEASURE;
            State.Result part =
                    run.expressions.part(frame, call.call(), state.giving(measures ? Tracked.UNKNOWN : receiver));
            boolean unwraps = receiver.epoch() && Containers.isContainer(call.owner());
            return part.with(part.value().with(handle).asEpoch(part.value().epoch() || unwraps));
        }
        ClaimTypes.Count count = run.model.types().of(type);
        List<Tracked> given = call.arguments().stream()
                .filter(each -> each.closure().isEmpty())
                .toList();
        boolean exact = count == ClaimTypes.Count.NONE
                ? isStatic && given.size() == 1 && given.get(0).exact() && !PlainCalls.computes(call.owner())
                : receiver.exact()
                        && given.stream()
                                .allMatch(each -> each.exact()
                                        || (!isStatic && each.claims().isEmpty())
                                        || (creates && given.stream().anyMatch(Tracked::epoch)));
        State.Result result =
                state.giving(Tracked.from(call.operands()).asExact(exact).with(handle));
        // What is looked up by one claim, as in a map, may be another one.
        boolean mayBeOther =
                count == ClaimTypes.Count.ONE && !creates && receiver.claim().isEmpty() && exact;
        return mayBeOther
                ? run.fresh(frame, call.call().span(), false, result)
                : run.typed(frame, call.call().span(), type, result);
    }

    /** Ends the path if a method throws for the value that it is given. */
    private Optional<List<State.Result>> assertion(SourceCalls.Invocation call, State state) {
        Frame frame = call.frame();
        Optional<Constant> refused = PlainCalls.refusedBy(call.owner(), call.name())
                .map(each -> switch (each) {
                    case FALSE -> Constant.FALSE;
                    case NULL -> Constant.NULL;
                    case EMPTY -> Constant.NO_ROWS;
                });
        boolean fails = refused.isPresent()
                ? !call.arguments().isEmpty()
                        && call.arguments().get(0).constant().equals(refused.get())
                : call.receiver().constant().equals(Constant.NO_ROWS)
                        && call.arguments().stream()
                                .allMatch(each -> each.closure().isEmpty())
                        && StatementApis.requiresRow(
                                call.name(), call.arguments().size());
        if (fails) {
            frame.exits().raise(state, Thrown.OF_LIBRARY);
        }
        return fails ? Optional.of(List.of()) : Optional.empty();
    }

    /** Runs the callbacks of an optional, a collection, or a sequential stream that is used up where it is built. */
    private Optional<List<State.Result>> inPlace(SourceCalls.Invocation call, State entry) {
        List<Closure> closures = call.arguments().stream()
                .flatMap(each -> each.closure().stream())
                .toList();
        if (closures.isEmpty() || !runsInPlace(call)) {
            return Optional.empty();
        }
        Frame frame = call.frame();
        Tracked rows = call.receiver();
        boolean isEmpty = rows.constant().equals(Constant.NO_ROWS);
        List<State.Result> results = new ArrayList<>();
        List<Closure> ofElements = new ArrayList<>(closures);
        if (PlainCalls.takesFallback(call.name())
                && call.arguments().get(call.arguments().size() - 1).closure().isPresent()) {
            Closure fallback = ofElements.remove(ofElements.size() - 1);
            for (State.Result each : rows.constant().equals(Constant.ROWS)
                    ? List.<State.Result>of()
                    : run.closure(frame, fallback, List.of(), entry)) {
                if (call.name().equals("orElseThrow")) {
                    Optional<String> created = Optional.of(fallback.code())
                            .filter(code -> Trees.methodOf(code).equals("new"))
                            .flatMap(code -> frame.body().types().named(((Expression.Reference) code).target()));
                    run.expressions.raise(frame, each, created);
                } else {
                    results.add(each);
                }
            }
            if (isEmpty) {
                return Optional.of(results);
            }
        } else if (isEmpty && PlainCalls.visitsRows(call.name())) {
            return Optional.of(List.of(entry.giving(StatementApis.keepsNoRows(call.name()) ? rows : Tracked.UNKNOWN)));
        }
        List<Tracked> returned = new ArrayList<>(List.of(rows));
        List<Tracked> given = Stream.concat(
                        Stream.of(rows),
                        call.arguments().stream().filter(each -> each.closure().isEmpty()))
                .toList();
        StaticType element =
                frame.body().type(frame.body().receiver(call.call())).element();
        List<State> ends = run.repeat(List.of(entry), head -> {
            List<State> next = new ArrayList<>();
            for (State state : head) {
                Tracked any = Tracked.from(given)
                        .asExact(rows.exact())
                        .with(new Tracked.Handle(
                                ConnectionId.NONE, rows.handle().context(), Set.of()));
                State.Result one = run.typed(
                        frame,
                        ofElements.isEmpty()
                                ? call.call().span()
                                : ofElements.get(0).code().span(),
                        element,
                        state.giving(any));
                Frame inner = frame.with(frame.scope()
                        .at(one.value().claim().filter(claim -> !any.claims().contains(claim))));
                for (Closure closure : ofElements) {
                    // A second parameter, such as the key of a map, belongs to no one claim.
                    List<Tracked> arguments = closure.parameters() > 1
                            ? Collections.nCopies(closure.parameters(), any)
                            : List.of(one.value());
                    for (State.Result each : run.closure(inner, closure, arguments, one.state())) {
                        next.add(each.state());
                        returned.add(each.value()
                                .with(
                                        any.claims().containsAll(one.value().claims())
                                                ? each.value().claims()
                                                : each.value().claims().stream()
                                                        .filter(claim -> !one.value()
                                                                .claims()
                                                                .contains(claim))
                                                        .collect(Collectors.toSet())));
                    }
                }
            }
            return next;
        });
        boolean maps = Callbacks.flow(call.name()) == Callbacks.Flow.MAP;
        Tracked value = Tracked.from(maps || call.name().startsWith("compute") ? returned : given)
                .asExact(maps ? returned.stream().allMatch(Tracked::exact) : rows.exact())
                .asEpoch(!maps && rows.epoch())
                .with(new Tracked.Handle(
                        ConnectionId.NONE,
                        maps
                                ? returned.get(returned.size() - 1).handle().context()
                                : rows.handle().context(),
                        Set.of()));
        for (State state : ends) {
            frame.exits().raise(state, Thrown.OF_LIBRARY);
            results.add(run.typed(frame, call.call().span(), frame.body().type(call.call()), state.giving(value)));
        }
        return Optional.of(results);
    }

    private boolean runsInPlace(SourceCalls.Invocation call) {
        BodySyntax syntax = call.frame().syntax();
        if (!PlainCalls.isStream(call.owner())) {
            return !CallbackUse.of(call.owner(), call.name()).maySwallow()
                    && Trees.chain(call.call()).stream()
                            .noneMatch(step -> step.name().startsWith("parallel"));
        }
        Expression.Call last = call.call();
        while (!PlainCalls.endsStream(last.name())
                && syntax.consumer(last).isEmpty()
                && syntax.parent(last).orElse(null) instanceof Expression.Call next) {
            last = next;
        }
        List<Expression.Call> steps = Trees.chain(last);
        // The stages of a stream take turns, so the order is known only if one of them uses the database.
        return PlainCalls.endsStream(last.name())
                && steps.stream()
                        .anyMatch(step -> PlainCalls.beginsSequentialStream(
                                step.name(), step.arguments().size()))
                && steps.stream().noneMatch(step -> step.name().startsWith("parallel"))
                && steps.stream()
                                .dropWhile(step -> !PlainCalls.beginsSequentialStream(
                                        step.name(), step.arguments().size()))
                                .filter(step -> step.arguments().stream()
                                        .anyMatch(each -> run.model.reachesDatabase(
                                                call.frame().body(), each)))
                                .count()
                        < 2;
    }
}
