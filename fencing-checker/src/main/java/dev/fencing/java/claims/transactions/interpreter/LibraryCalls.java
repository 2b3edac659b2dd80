package dev.fencing.java.claims.transactions.interpreter;

import dev.fencing.java.claims.transactions.state.Frame;
import dev.fencing.java.claims.transactions.state.Invocation;
import dev.fencing.java.claims.transactions.state.KnownValues;
import dev.fencing.java.claims.transactions.state.PathMark;
import dev.fencing.java.claims.transactions.state.State;
import dev.fencing.java.claims.transactions.state.TrackedConstant;
import dev.fencing.java.claims.transactions.state.TrackedValue;
import dev.fencing.java.flow.evaluation.ClaimTypes;
import dev.fencing.java.libraries.Callbacks;
import dev.fencing.java.libraries.Containers;
import dev.fencing.java.libraries.EmptyRows;
import dev.fencing.java.libraries.PlainCalls;
import dev.fencing.java.program.resolve.StaticType;
import dev.fencing.java.syntax.scope.BodySyntax;
import java.util.List;
import java.util.Optional;

/**
 * Evaluates the calls of methods that are not the application's own.
 *
 * <pre>{@code
 * Assert.state(count == 1, "lost");   // is known to end the path without the row
 * checks.verify(count == 1);          // is not, so that path goes on
 * }</pre>
 *
 * <p>The first model that knows a call evaluates it. Any other call may throw, run its callbacks at any time and commit
 * a connection that it is given, and its result is no known constant.
 */
record LibraryCalls(Interpreter run) {

    List<State.Result> call(Invocation call, State state) {
        return run.boundaries
                .callback(call, state)
                .or(() -> run.connections.call(call, state).map(List::of))
                .or(() -> run.model.sql().isStatement(call.body(), call.call())
                        ? Optional.of(run.database.direct(call, state))
                        : Optional.empty())
                .or(() -> assertion(call, state))
                .or(() -> new RowLibraryCalls(run).call(call, state))
                .or(() -> new InPlaceCallbacks(run).call(call, state))
                .or(() -> known(call, state))
                .or(() -> call.name().equals("isEmpty") || call.name().equals("isPresent")
                        ? KnownValues.testsAbsence(call.receiver(), call.name().equals("isEmpty"), state)
                        : Optional.empty())
                .orElseGet(() -> unknown(call, state));
    }

    private Optional<List<State.Result>> known(Invocation call, State entry) {
        // A generated accessor has no body either, and may have the name of a library's method.
        if (call.body()
                .field(call.call())
                .filter(field ->
                        run.model.graph().isApplication(field.in().type().qualifiedName()))
                .isPresent()) {
            return Optional.empty();
        }
        return KnownValues.call(call.owner(), call.name(), call.receiver(), call.arguments())
                .map(value -> {
                    State state = run.tracker.tests.usedOtherwise(
                            call.operands(), run.detached.escape(call.frame(), call.arguments(), entry));
                    run.failures.ofLibrary(call, state, state);
                    return List.of(state.giving(value));
                });
    }

    /** Any other method may throw, and may run its callbacks at any time. */
    List<State.Result> unknown(Invocation call, State entry) {
        Frame frame = call.frame();
        State state = run.handles.handOver(call, run.detached.escape(frame, call.arguments(), entry));
        state = run.database.changeEntity(frame, call.call(), call.receiver(), call.operands(), state);
        state = run.tracker.loaded.flushedOrCleared(call, state);
        if (run.followsRows && run.model.jobLoads().mayLoad(frame.body(), call.call())) {
            state = run.tracker.loaded.add(frame, call.span(), PathMark.Loaded.How.POSSIBLY, state);
        }
        if (!frame.body().types().callees().logs(call.call())
                && frame.body().field(call.call()).isEmpty()) {
            run.failures.ofLibrary(call, state, state);
        }
        return List.of(derived(call, state));
    }

    /** Returns the result of a method whose body is not followed. */
    State.Result derived(Invocation call, State state) {
        Frame frame = call.frame();

        boolean creates = call.name().equals(BodySyntax.CONSTRUCTOR);
        boolean isStatic = creates
                || (call.call().receiver().isPresent()
                        && frame.body().types().isStatic(call.call())
                        && !frame.syntax().isReference(call.call()));
        StaticType type = frame.body().type(creates ? call.call().receiver().orElseThrow() : call.call());
        State.Result result = run.identities.ofCall(call, type, isStatic, derived(call, type, isStatic, state));
        return run.tracker
                .stores
                .filter(any -> creates)
                .map(each -> result.with(each.claimedRows().constructed(call, type.name(), result.value())))
                .orElse(result);
    }

    private State.Result derived(Invocation call, StaticType type, boolean isStatic, State state) {
        Frame frame = call.frame();
        TrackedValue receiver = call.receiver();
        boolean creates = call.name().equals(BodySyntax.CONSTRUCTOR);
        TrackedValue.Handle handle = run.handles.ofResult(call, type);
        if (call.arguments().isEmpty() && !isStatic) {
            // The application's own size() or count() may return any part of its object, even the epoch.
            boolean measures = Callbacks.flow(call.name()) == Callbacks.Flow.MEASURE
                    && !frame.body().types().callees().hasSource(call.call())
                    && frame.body().field(call.call()).isEmpty();
            State.Result part =
                    run.expressions.part(frame, call.call(), state.giving(measures ? TrackedValue.UNKNOWN : receiver));
            boolean unwraps = receiver.epoch() && Containers.isContainer(call.owner());
            return part.with(part.value().with(handle).asEpoch(part.value().epoch() || unwraps));
        }
        ClaimTypes.Count count = run.model.types().of(type);
        List<TrackedValue> given = call.arguments().stream()
                .filter(each -> each.closure().isEmpty())
                .toList();
        boolean exact = count == ClaimTypes.Count.NONE
                ? isStatic && onlyConverts(call, given)
                : keepsClaim(call, given, isStatic);
        State.Result result =
                state.giving(TrackedValue.from(call.operands()).asExact(exact).with(handle));
        // What is looked up by one claim, as in a map, may be another one.
        boolean mayBeOther =
                count == ClaimTypes.Count.ONE && !creates && receiver.claim().isEmpty() && exact;
        if (!mayBeOther) {
            return run.typed(frame, call.span(), type, result);
        }
        State.Result found = run.fresh(frame, call.span(), false, result);
        return receiver.claims().stream().allMatch(run.keys::isLookedUp) ? run.keys.lookedUp(found) : found;
    }

    /** Whether a static method returns its argument in another form, as {@code Long.valueOf(id)} does. */
    private static boolean onlyConverts(Invocation call, List<TrackedValue> given) {
        return given.size() == 1 && given.get(0).exact() && !PlainCalls.computes(call.owner());
    }

    /** Whether a call that returns a claim's object has only selected or wrapped what it was given. */
    private static boolean keepsClaim(Invocation call, List<TrackedValue> given, boolean isStatic) {
        if (!call.receiver().exact()) {
            return false;
        }
        boolean wrapsEpoch =
                call.name().equals(BodySyntax.CONSTRUCTOR) && given.stream().anyMatch(TrackedValue::epoch);
        // The index in "batch.get(i)" may be computed.
        return wrapsEpoch
                || given.stream()
                        .allMatch(each ->
                                each.exact() || (!isStatic && each.claims().isEmpty()));
    }

    /** Ends the path if a method throws for the value that it is given. */
    private Optional<List<State.Result>> assertion(Invocation call, State state) {
        Optional<TrackedConstant> refused = PlainCalls.refusedBy(call.owner(), call.name())
                .map(each -> switch (each) {
                    case FALSE -> TrackedConstant.FALSE;
                    case NULL -> TrackedConstant.NULL;
                    case EMPTY -> TrackedConstant.NO_ROWS;
                });
        boolean fails = refused.isPresent()
                ? !call.arguments().isEmpty()
                        && call.arguments().get(0).constant().equals(refused.get())
                : takesMissingRow(call);
        if (fails) {
            run.failures.ofLibrary(call, state, state);
        }
        return fails ? Optional.of(List.of()) : Optional.empty();
    }

    private static boolean takesMissingRow(Invocation call) {
        boolean takesRow = call.name().equals("get")
                || (EmptyRows.requiresRow(call.name()) && call.arguments().isEmpty());
        return takesRow
                && call.receiver().constant().equals(TrackedConstant.NO_ROWS)
                && call.closures().findAny().isEmpty();
    }
}
