package dev.fencing.java.claims.transactions.interpreter;

import dev.fencing.java.claims.transactions.Gap;
import dev.fencing.java.claims.transactions.state.ClaimId;
import dev.fencing.java.claims.transactions.state.ConnectionId;
import dev.fencing.java.claims.transactions.state.Exits;
import dev.fencing.java.claims.transactions.state.Frame;
import dev.fencing.java.claims.transactions.state.State;
import dev.fencing.java.claims.transactions.state.TrackedValue;
import dev.fencing.java.flow.evaluation.ClaimTypes;
import dev.fencing.java.jobs.execution.ProxyPassage;
import dev.fencing.java.libraries.StatementApis;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.EpochTypes;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.StaticType;
import dev.fencing.java.syntax.tree.Parameter;
import dev.fencing.java.syntax.tree.Span;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Starts a run at a method whose callers are not known, and ends it there.
 *
 * <pre>{@code
 * void merge(Job first, Job second, Connection connection)   // two claims, and no known transaction
 * }</pre>
 *
 * <p>Each parameter that can hold a claim gets one of its own, so the check of one does not cover another. The
 * exception is a job's row that is passed with its epoch. A transaction that is still open at the end counts as
 * committed, because the caller may commit it.
 */
record FirstMethod(Interpreter run, Member first) {

    void interpret(ProxyPassage proxied) {
        TypedBody body = run.model.graph().body(first);
        Frame frame = new Frame(
                new Frame.Call(body, 0, TrackedValue.INPUT, Optional.empty(), Set.of(), List.of()),
                0,
                Frame.Scope.START,
                List.of(),
                new Exits());
        Span whole = first.method().span();
        boolean isClaim = run.model.types().of(StaticType.of(first.className())) == ClaimTypes.Count.ONE;
        TrackedValue self = isClaim
                ? run.keys.parameter(
                        TypedBody.RECEIVER,
                        run.stack.place(frame, whole),
                        TrackedValue.INPUT.with(Set.of(new ClaimId(0, false))))
                : TrackedValue.INPUT;
        List<TrackedValue> arguments = new ArrayList<>();
        for (Parameter parameter : first.method().parameters()) {
            arguments.add(run.keys.parameter(
                    arguments.size(),
                    run.stack.place(frame, parameter.span()),
                    input(frame, parameter, arguments.size())));
        }
        shareClaim(body, arguments);
        List<State.Result> ends = run.boundaries.enter(
                frame,
                first,
                whole,
                proxied,
                self,
                run.tracker.loaded.atStart(frame, run.goal.mayJoinLoads()),
                (inner, object, state) -> run.method(
                        inner,
                        new Frame.Call(
                                body, run.stack.place(frame, whole), object, Optional.empty(), Set.of(), List.of()),
                        arguments,
                        state));
        run.hooks.misses.returned(ends);
        Stream.concat(ends.stream(), frame.exits().all().stream().map(Exits.Exit::result))
                .forEach(end -> {
                    run.goal.ended(end);
                    run.ends.mayCommit(end.state(), Gap.mayCommit("the caller of " + frame.name()));
                });
    }

    private TrackedValue input(Frame frame, Parameter parameter, int position) {
        StaticType type = frame.body().typeOf(parameter);
        int place = run.stack.place(frame, parameter.span());
        if (run.model.callee(first).epochs().contains(position)) {
            return TrackedValue.INPUT
                    .with(Set.of(new ClaimId(place, type.isContainer())))
                    .asEpoch(true);
        }
        if (!run.model.types().holdsClaims(type) && !StatementApis.keepsConnection(type.name()) && !run.trustsWiring) {
            return run.prover.earlierValues.of(first, position);
        }
        return StatementApis.keepsConnection(type.name())
                ? TrackedValue.on(ConnectionId.ofSession(place))
                : run.typed(frame, parameter.span(), type, State.START.giving(TrackedValue.INPUT))
                        .value();
    }

    /**
     * A job's row that is passed beside its epoch is one claim with it. {@code MixedOperands} finds a caller that
     * passes two.
     */
    private void shareClaim(TypedBody body, List<TrackedValue> arguments) {
        List<TrackedValue> epochs =
                arguments.stream().filter(TrackedValue::epoch).toList();
        List<Integer> others = IntStream.range(0, arguments.size())
                .filter(i ->
                        !arguments.get(i).epoch() && !arguments.get(i).claims().isEmpty())
                .boxed()
                .toList();
        if (epochs.size() == 1 && others.size() == 1) {
            int position = others.get(0);
            String type = body.typeOf(first.method().parameters().get(position)).name();
            if (EpochTypes.of(run.model.module()).isRow(type)) {
                arguments.set(
                        position, arguments.get(position).with(epochs.get(0).claims()));
            }
        }
    }
}
