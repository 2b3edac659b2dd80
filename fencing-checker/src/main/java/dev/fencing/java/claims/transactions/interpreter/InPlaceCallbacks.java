package dev.fencing.java.claims.transactions.interpreter;

import dev.fencing.java.claims.transactions.state.ClaimId;
import dev.fencing.java.claims.transactions.state.Frame;
import dev.fencing.java.claims.transactions.state.Invocation;
import dev.fencing.java.claims.transactions.state.RowValue;
import dev.fencing.java.claims.transactions.state.State;
import dev.fencing.java.claims.transactions.state.TrackedClosure;
import dev.fencing.java.claims.transactions.state.TrackedConstant;
import dev.fencing.java.claims.transactions.state.TrackedValue;
import dev.fencing.java.flow.evaluation.ClaimTypes;
import dev.fencing.java.libraries.CallbackUse;
import dev.fencing.java.libraries.Callbacks;
import dev.fencing.java.libraries.Containers;
import dev.fencing.java.libraries.EmptyRows;
import dev.fencing.java.libraries.PlainCalls;
import dev.fencing.java.program.resolve.StaticType;
import dev.fencing.java.program.types.ThrownType;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.syntax.tree.Trees;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Runs the callbacks that a library calls before it returns, and whose exceptions it lets out.
 *
 * <pre>{@code
 * lines.forEach(line -> invoices.insert(line));                    // in the caller's transaction
 * lines.parallelStream().forEach(line -> invoices.insert(line));   // on any thread
 * }</pre>
 *
 * <p>Only the methods that {@link CallbackUse} lists, and sequential streams, count. A method of the application is
 * interpreted instead, whatever its name is. A callback for elements runs any number of times, including never, so a
 * check inside it proves nothing afterwards. All other callbacks are {@link DetachedCode}.
 */
record InPlaceCallbacks(Interpreter run) {

    Optional<List<State.Result>> call(Invocation call, State state) {
        List<TrackedClosure> closures = call.closures().toList();
        if (closures.isEmpty() || !runsInPlace(call)) {
            return Optional.empty();
        }
        if (CallbackUse.of(call.owner(), call.name()).mayRepeat()) {
            return Optional.of(forElements(call, closures, state));
        }
        // The library's own handlers run before and after the callback.
        call.frame().exits().raise(state, ThrownType.ANY_UNCHECKED);
        List<State.Result> results = run.closure(call.frame(), closures.get(0), List.of(), state);
        results.forEach(each -> call.frame().exits().raise(each.state(), ThrownType.ANY_UNCHECKED));
        return Optional.of(results);
    }

    /** Runs the callbacks of an optional, a collection, or a sequential stream that is used up where it is built. */
    private List<State.Result> forElements(Invocation call, List<TrackedClosure> closures, State entry) {
        Frame frame = call.frame();
        TrackedValue rows = call.receiver();
        boolean isEmpty = rows.constant().equals(TrackedConstant.NO_ROWS);
        List<State.Result> results = new ArrayList<>();
        List<TrackedClosure> ofElements = new ArrayList<>(closures);
        if (PlainCalls.takesFallback(call.name())
                && call.arguments().get(call.arguments().size() - 1).closure().isPresent()) {
            TrackedClosure fallback = ofElements.remove(ofElements.size() - 1);
            for (State.Result each : rows.constant().equals(TrackedConstant.ROWS)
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
                return results;
            }
        } else if (isEmpty && PlainCalls.visitsRows(call.name())) {
            return List.of(entry.giving(
                    EmptyRows.answer(call.name()) == EmptyRows.Answer.EMPTY ? rows : TrackedValue.UNKNOWN));
        }
        List<TrackedValue> returned = new ArrayList<>(List.of(rows));
        List<TrackedValue> given = Stream.concat(
                        Stream.of(rows),
                        call.arguments().stream().filter(each -> each.closure().isEmpty()))
                .toList();
        StaticType element =
                frame.body().type(frame.body().receiver(call.call())).element();
        UnaryOperator<List<State>> round = head -> {
            List<State> next = new ArrayList<>();
            for (State state : head) {
                TrackedValue any = TrackedValue.from(given)
                        .asExact(rows.exact())
                        .with(rows.handle().onlyContext());
                Span at = ofElements.isEmpty()
                        ? call.span()
                        : ofElements.get(0).code().span();
                State.Result one = run.typed(
                        frame, at, element, run.identities.element(frame, at, call.owner(), rows, state.giving(any)));
                Frame inner = frame.with(frame.scope()
                        .at(one.value().claim().filter(claim -> !any.claims().contains(claim))));
                for (TrackedClosure closure : ofElements) {
                    // A second parameter, such as the key of a map, belongs to no one claim.
                    List<TrackedValue> arguments = closure.parameters() > 1
                            ? Collections.nCopies(closure.parameters(), any)
                            : List.of(one.value());
                    for (State.Result each : run.closure(inner, closure, arguments, one.state())) {
                        next.add(each.state());
                        Set<ClaimId> claims = each.value().claims();
                        returned.add(each.value()
                                .with(
                                        any.claims().containsAll(one.value().claims())
                                                ? claims
                                                : ClaimId.without(
                                                        claims, one.value().claims())));
                    }
                }
            }
            return next;
        };
        List<State> ends = runsAtMostOnce(call)
                ? State.merge(Stream.concat(Stream.of(entry), round.apply(List.of(entry)).stream())
                        .toList())
                : run.repeat(List.of(entry), state -> withoutLocals(ofElements, state), round);
        boolean maps = Callbacks.flow(call.name()) == Callbacks.Flow.MAP;
        TrackedValue value = TrackedValue.from(maps || call.name().startsWith("compute") ? returned : given)
                .asExact(maps ? returned.stream().allMatch(TrackedValue::exact) : rows.exact())
                .asEpoch(!maps && rows.epoch())
                .named(rows.identity()
                        .filter(any -> ClaimTypes.isOptional(call.owner())
                                ? !maps
                                : !Containers.returnsElement(call.name(), 1)))
                .with((maps ? returned.get(returned.size() - 1) : rows).handle().onlyContext());
        for (State state : ends) {
            frame.exits()
                    .raise(
                            state,
                            PlainCalls.throwsOnlyItsOwn(call.owner())
                                    ? ThrownType.OF_LIBRARY
                                    : ThrownType.ANY_UNCHECKED);
            results.add(run.typed(frame, call.span(), call.type(), state.giving(value)));
        }
        return results;
    }

    /** Without a class path, the stream of an optional may have its type. So only methods that no stream has count. */
    private static boolean runsAtMostOnce(Invocation call) {
        return call.owner().equals("java.util.Optional") && call.name().startsWith("ifPresent");
    }

    private State withoutLocals(List<TrackedClosure> closures, State state) {
        return closures.size() == 1 && closures.get(0).code() instanceof Expression.Lambda lambda
                ? run.withoutLocals(closures.get(0).definedIn(), lambda.span(), lambda.parameters(), state)
                : state;
    }

    boolean runsInPlace(Invocation call) {
        BodySyntax syntax = call.frame().syntax();

        // Without a class path, the stream of a list, and its first element, may have the type of that list.
        Optional<String> begun = syntax.steps(call.call()).stream()
                .filter(step -> step.span().end() < call.span().end()
                        && (step.name().equals("stream") || PlainCalls.endsStream(step.name())))
                .max(Comparator.comparingInt(step -> step.span().end()))
                .map(Expression.Call::name)
                .filter(any ->
                        call.owner().equals("java.util.List") && call.receiver().object() instanceof RowValue);
        if (begun.filter(each -> each.startsWith("find")).isPresent()) {
            return true;
        } else if (!PlainCalls.isStream(call.owner()) && !begun.equals(Optional.of("stream"))) {
            // The further argument of forEach, in a concurrent map, is its threshold for other threads.
            return !CallbackUse.of(call.owner(), call.name()).maySwallow()
                    && !(call.name().equals("forEach") && call.arguments().size() > 1)
                    && Stream.concat(
                                    Trees.chain(call.call()).stream(),
                                    syntax.pipeline(call.call())
                                            .filter(step -> step.span().end()
                                                    < call.span().end()))
                            .noneMatch(step -> step.name().startsWith("parallel"));
        }
        Expression.Call last = Stream.concat(Stream.of(call.call()), syntax.laterSteps(call.call()))
                .filter(step -> PlainCalls.endsStream(step.name()))
                .findFirst()
                .orElse(call.call());
        List<Expression.Call> steps = syntax.steps(last);
        if (!PlainCalls.endsStream(last.name())) {
            return false;
        }
        Predicate<Expression.Call> begins = step ->
                PlainCalls.beginsSequentialStream(step.name(), step.arguments().size());
        boolean isSequential =
                steps.stream().anyMatch(step -> call.body().targets(step).isEmpty() && begins.test(step))
                        && steps.stream().noneMatch(step -> step.name().startsWith("parallel"));
        Stream<Expression.Call> withDatabase = steps.stream()
                .dropWhile(begins.negate())
                .filter(step ->
                        step.arguments().stream().anyMatch(each -> run.model.reachesDatabase(call.body(), each)));
        // The stages of a stream take turns, so the order is known only if one of them uses the database.
        return isSequential && withDatabase.count() < 2;
    }
}
