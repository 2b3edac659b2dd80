package dev.fencing.java.claims.transactions.interpreter;

import dev.fencing.java.budget.Budget;
import dev.fencing.java.claims.transactions.state.ConnectionId;
import dev.fencing.java.claims.transactions.state.Exits;
import dev.fencing.java.claims.transactions.state.Frame;
import dev.fencing.java.claims.transactions.state.KnownValues;
import dev.fencing.java.claims.transactions.state.RowValue;
import dev.fencing.java.claims.transactions.state.State;
import dev.fencing.java.claims.transactions.state.TrackedConstant;
import dev.fencing.java.claims.transactions.state.TrackedValue;
import dev.fencing.java.libraries.PlainCalls;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.StaticType;
import dev.fencing.java.program.types.ThrownType;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.scope.LocalVariable;
import dev.fencing.java.syntax.tree.Cases;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Statement;
import dev.fencing.java.syntax.tree.Trees;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Runs statements. Each method takes the states before a statement, and returns those after it.
 *
 * <pre>{@code
 * try {
 *     if (jobs.complete(job) == 0) throw lost();
 * } catch (RuntimeException e) { log(e); }   // the path without the row goes on from here
 * }</pre>
 *
 * <p>A branch is left out only if its condition is known. An exception enters each handler that may catch it, and goes
 * on unless one certainly does. A loop repeats until its states no longer change. So the states cover every real path.
 */
record StatementInterpreter(Interpreter run) {

    private record Caught(int clause, ThrownType thrown) {}

    private static final List<String> UNLABELLED = List.of("");

    List<State> run(Frame frame, Statement statement, List<State> states) {
        Budget.spend(10 + 10L * states.size());
        if (run.hooks.sites.isLost()) {
            return List.of();
        }
        // Without this, each statement would make all later states larger.
        Predicate<State.Slot> isDead = slot -> statement.span().contains(slot.at())
                && (slot.name().isEmpty()
                        ? !run.model.sql().isBound(frame.member(), slot.at())
                        : statement instanceof Statement.Block || statement instanceof Statement.Try);
        return run(frame, statement, states, UNLABELLED).stream()
                .map(state -> state.without(frame.call().id(), isDead))
                .toList();
    }

    private List<State> run(Frame frame, Statement statement, List<State> states, List<String> labels) {
        if (states.isEmpty() || statement instanceof Statement.Declare) {
            return states;
        } else if (statement instanceof Statement.Block block) {
            return all(frame, block.statements(), states);
        } else if (statement instanceof Statement.If branch) {
            return branch(frame, branch, states);
        } else if (statement instanceof Statement.Loop loop) {
            return loop(frame, loop, states, labels);
        } else if (statement instanceof Statement.Try attempt) {
            return attempt(frame, attempt, states);
        } else if (statement instanceof Statement.Choose choose) {
            return State.of(choose(frame, choose.selector(), choose.cases(), states, false));
        } else if (statement instanceof Statement.Labeled labeled) {
            List<State> ends = run(frame, labeled.body(), states, both(labels, List.of(labeled.label())));
            return State.merge(both(ends, State.of(frame.exits().take(Exits.Kind.BREAK, List.of(labeled.label())))));
        } else if (statement instanceof Statement.Local local) {
            return State.merge(values(frame, local.initializer(), states).stream()
                    .map(each -> declare(frame, local, each))
                    .toList());
        } else if (statement instanceof Statement.Run code) {
            List<State> ends = State.of(values(frame, Optional.of(code.expression()), states));
            // Assertions are off unless somebody switches them on.
            boolean asserts = code.span().start() < code.expression().span().start()
                    && frame.member()
                            .in()
                            .file()
                            .text()
                            .startsWith("assert", code.span().start());
            return State.merge(asserts ? both(ends, states) : ends);
        }
        jump(frame, statement, states);
        return List.of();
    }

    private List<State> all(Frame frame, List<Statement> statements, List<State> entry) {
        List<State> states = entry;
        for (Statement each : statements) {
            states = run(frame, each, states);
        }
        return states;
    }

    private void jump(Frame frame, Statement statement, List<State> states) {
        Exits exits = frame.exits();
        if (statement instanceof Statement.Throw thrown) {
            for (State.Result each : values(frame, Optional.of(thrown.value()), states)) {
                StaticType type = frame.body().type(thrown.value());
                boolean isKnown = type.isKnown() && !type.isAny() && !type.guessed();
                run.expressions.raise(
                        frame,
                        each.state().at(frame, thrown.span()).giving(each.value()),
                        isKnown ? Optional.of(type.name()) : Optional.empty());
            }
        } else if (statement instanceof Statement.Leave leave) {
            Exits.Kind kind = leave.again() ? Exits.Kind.CONTINUE : Exits.Kind.BREAK;
            states.forEach(each -> exits.add(new Exits.Exit(kind, leave.label(), each.giving(TrackedValue.UNKNOWN))));
        } else if (statement instanceof Statement.Yield result) {
            values(frame, Optional.of(result.value()), states)
                    .forEach(each -> exits.add(new Exits.Exit(Exits.Kind.YIELD, "", each)));
        } else {
            values(frame, ((Statement.Return) statement).value(), states)
                    .forEach(each -> exits.add(new Exits.Exit(
                            Exits.Kind.RETURN,
                            "",
                            each.state().at(frame, statement.span()).giving(each.value()))));
        }
    }

    private State declare(Frame frame, Object declaration, State.Result value) {
        LocalVariable variable = frame.syntax().declaredBy(declaration);
        StaticType type = frame.body().types().type(variable);
        // The rows that a claim has locked are no claims yet, whether or not a variable holds their list.
        boolean isLockedList = type.isContainer()
                && (value.value().object() instanceof RowValue.Batch
                        || value.value().object() instanceof RowValue.Others);
        State.Result typed = isLockedList ? value : run.typed(frame, variable.span(), type, value);
        return run.assign(frame, variable, variable.span(), typed);
    }

    /** Iterates over {@code else if}, because generated chains can be longer than the stack is deep. */
    private List<State> branch(Frame frame, Statement.If first, List<State> entry) {
        List<State> ends = new ArrayList<>();
        List<State> states = entry;
        Optional<Statement> next = Optional.of(first);
        while (next.orElse(null) instanceof Statement.If branch) {
            List<State.Result> tests = values(frame, Optional.of(branch.condition()), states);
            ends.addAll(run(frame, branch.then(), State.where(tests, true)));
            states = State.where(tests, false);
            next = branch.otherwise();
        }
        ends.addAll(next.isPresent() ? run(frame, next.get(), states) : states);
        return State.merge(ends);
    }

    private List<State> loop(Frame outer, Statement.Loop loop, List<State> entry, List<String> labels) {
        Frame frame = outer.nested();
        List<State> ends = new ArrayList<>();
        UnaryOperator<List<State>> test = states -> {
            List<State.Result> tests = values(frame, loop.condition(), states);
            ends.addAll(loop.condition().isPresent() ? State.where(tests, false) : List.of());
            return State.where(tests, true);
        };
        if (loop.over().isPresent()) {
            for (State.Result each : values(frame, loop.over(), entry)) {
                if (each.value().object() instanceof RowValue.Batch) {
                    ends.addAll(visitBatch(frame, loop, each, labels));
                    continue;
                }
                ends.addAll(
                        each.value().constant().equals(TrackedConstant.NO_ROWS)
                                ? List.of(each.state())
                                : run.repeat(
                                        List.of(each.state()),
                                        state -> run.withoutLocals(frame, loop.span(), loop.before(), state),
                                        head -> head.stream()
                                                .flatMap(state ->
                                                        visit(frame, loop, state.giving(each.value()), labels).stream())
                                                .toList()));
            }
        } else {
            run.repeat(
                    all(frame, loop.before(), entry),
                    state -> run.withoutLocals(frame, loop.span(), List.of(), state),
                    head -> {
                        List<State> states =
                                round(frame, loop, loop.conditionFirst() ? test.apply(head) : head, labels);
                        for (Expression update : loop.after()) {
                            states = State.of(values(frame, Optional.of(update), states));
                        }
                        return loop.conditionFirst() ? states : test.apply(states);
                    });
        }
        // An iterator may run code of the application.
        if (loop.over()
                .map(each -> frame.body().type(each).name())
                .filter(type -> !type.endsWith("[]") && !PlainCalls.throwsOnlyItsOwn(type))
                .isPresent()) {
            ends.forEach(state -> frame.exits().raise(state, ThrownType.ANY_UNCHECKED));
        }
        ends.addAll(State.of(frame.exits().take(Exits.Kind.BREAK, UNLABELLED)));
        frame.exits().all().forEach(outer.exits()::add);
        return State.merge(ends);
    }

    private List<State> visitBatch(Frame frame, Statement.Loop loop, State.Result rows, List<String> labels) {
        return State.of(new RowLibraryCalls(run)
                .forEach(
                        rows.value(),
                        rows.state(),
                        (element, state) -> visit(frame, loop, state.giving(element), labels).stream()
                                .map(end -> run.withoutLocals(frame, loop.span(), loop.before(), end)
                                        .giving(TrackedValue.UNKNOWN))
                                .toList()));
    }

    /** Runs the body of an enhanced {@code for} with one element. */
    private List<State> visit(Frame frame, Statement.Loop loop, State.Result container, List<String> labels) {
        Statement variable = loop.before().get(0);
        State state = declare(
                frame,
                variable,
                run.identities.element(
                        frame,
                        variable.span(),
                        frame.body().type(loop.over().orElseThrow()).name(),
                        container.value(),
                        container.with(
                                container.value().is(TrackedConstant.UNKNOWN).asEpoch(false))));
        TrackedValue element = state.get(frame.slot(frame.syntax().declaredBy(variable)));
        return round(
                frame.with(frame.scope()
                        .at(element.claims().stream()
                                .findFirst()
                                .filter(any -> !element.claims()
                                        .equals(container.value().claims())))),
                loop,
                List.of(state),
                labels);
    }

    private List<State> round(Frame frame, Statement.Loop loop, List<State> states, List<String> labels) {
        return State.merge(
                both(run(frame, loop.body(), states), State.of(frame.exits().take(Exits.Kind.CONTINUE, labels))));
    }

    /** Runs a switch statement or expression. */
    List<State.Result> choose(
            Frame outer, Expression selector, List<Statement.Case> cases, List<State> entry, boolean exhaustive) {
        Frame frame = outer.nested();
        List<State> ends = new ArrayList<>();
        for (State.Result selected : values(frame, Optional.of(selector), entry)) {
            TrackedValue value = selected.value();
            List<State> unmatched = List.of(selected.state());
            List<List<State>> starts = new ArrayList<>();
            for (Statement.Case each : cases) {
                List<State.Result> tests = unmatched.stream()
                        .flatMap(state -> selects(frame, selector, each, state.giving(value)).stream())
                        .toList();
                starts.add(State.where(tests, true));
                unmatched = State.merge(State.where(tests, false));
            }
            if (namesEveryConstant(frame, selector, cases)) {
                unmatched = List.of();
            }
            List<State> open = List.of();
            for (int i = 0; i < cases.size(); i++) {
                Statement.Case each = cases.get(i);
                open = all(
                        frame,
                        each.body(),
                        State.merge(both(open, each.labels().isEmpty() ? unmatched : starts.get(i))));
                if (each.arrow()) {
                    ends.addAll(open);
                    open = List.of();
                }
            }
            ends.addAll(open);
            if (!exhaustive && cases.stream().noneMatch(each -> each.labels().isEmpty())) {
                ends.addAll(unmatched);
            }
        }
        List<State.Result> results = new ArrayList<>(frame.exits().take(Exits.Kind.BREAK, UNLABELLED));
        ends.forEach(each -> results.add(each.giving(TrackedValue.UNKNOWN)));
        results.addAll(exhaustive ? frame.exits().take(Exits.Kind.YIELD, UNLABELLED) : List.of());
        frame.exits().all().forEach(outer.exits()::add);
        return State.Result.merge(results);
    }

    /** No value passes a switch that names each constant of its enum, because null makes it throw. */
    private boolean namesEveryConstant(Frame frame, Expression selector, List<Statement.Case> cases) {
        StaticType type = frame.body().type(selector);
        ProgramIndex module = run.model.module();
        // A default case may also take null.
        if (type.guessed()
                || cases.stream()
                        .anyMatch(each ->
                                each.labels().isEmpty() || Cases.guard(each).isPresent())) {
            return false;
        }
        List<String> constants = module.type(type.name()).filter(ProgramIndex.Known::isEnum).stream()
                .flatMap(ProgramIndex.Known::fields)
                .filter(each -> module.typeOf(each).equals(type.name()))
                .map(each -> each.field().name())
                .toList();
        return !constants.isEmpty()
                && cases.stream()
                        .flatMap(each -> each.labels().stream())
                        .map(Trees::nameOf)
                        .toList()
                        .containsAll(constants);
    }

    /** Tests a case like the condition of an {@code if}. The default case gets only what all others have left. */
    private List<State.Result> selects(Frame frame, Expression selector, Statement.Case clause, State.Result selected) {
        List<Expression> labels = Cases.labels(clause);
        State state = selected.state();
        if (labels.isEmpty()) {
            return List.of(state.giving(false));
        } else if (!(labels.get(0) instanceof Expression.TypePattern)) {
            List<TrackedValue> tests = labels.stream()
                    .map(label -> TrackedValue.of(isEqual(frame, selected.value(), label)))
                    .toList();
            return Stream.of(true, false)
                    .filter(truth -> truth
                            ? tests.stream().anyMatch(each -> each.mayBe(true))
                            : tests.stream().allMatch(each -> each.mayBe(false)))
                    .flatMap(truth -> run.tracker.tests.selecting(frame, selected, labels, truth).stream()
                            .map(each -> each.giving(truth)))
                    .toList();
        }
        Expression.TypePattern pattern = (Expression.TypePattern) labels.get(0);
        String type = run.qualified(frame, pattern.type().name());
        if (pattern.components().isEmpty()
                && (type.equals(Names.OBJECT)
                        || Names.unboxed(type)
                                .equals(Names.unboxed(
                                        frame.body().type(selector).name())))) {
            // A pattern of the selector's own type only names its value.
            return guarded(frame, clause, declare(frame, pattern, selected));
        }
        State tested = run.tracker.tests.usedOtherwise(List.of(selected.value()), state);
        return both(
                guarded(frame, clause, run.expressions.bind(frame, pattern, tested.giving(selected.value()))),
                List.of(tested.giving(false)));
    }

    /** The label of an enum constant need not be in scope, so only its name is compared. */
    private static TrackedConstant isEqual(Frame frame, TrackedValue selector, Expression label) {
        return selector.constant().kind() == TrackedConstant.Kind.ENUM
                ? TrackedConstant.of(KnownValues.matches(frame.body(), selector, label))
                : KnownValues.apply("==", List.of(selector, TrackedValue.of(KnownValues.of(frame.body(), label))));
    }

    private List<State.Result> guarded(Frame frame, Statement.Case clause, State matched) {
        return Cases.guard(clause)
                .map(guard -> run.expressions.evaluate(frame, guard, matched))
                .orElse(List.of(matched.giving(true)));
    }

    private List<State> attempt(Frame outer, Statement.Try attempt, List<State> entry) {
        ProgramIndex module = run.model.module();
        Function<Statement.Catch, List<String>> types = clause -> clause.types().stream()
                .map(type -> module.qualified(type, outer.member().in()))
                .toList();
        Frame body = outer.catching(
                attempt.catches().stream().map(types).flatMap(List::stream).toList());
        List<State> ends = new ArrayList<>(withResources(body, attempt, 0, entry));
        if (!attempt.catches().isEmpty()) {
            // Operators throw too, and not only calls.
            both(entry, ends).forEach(each -> body.exits().raise(each, ThrownType.OF_LIBRARY));
        }
        Frame handlers = outer.nested();
        Map<Caught, List<State>> entered = new LinkedHashMap<>();
        for (Exits.Exit exit : body.exits().all()) {
            boolean isCaught = false;
            for (Statement.Catch clause :
                    exit.kind() == Exits.Kind.THROW ? attempt.catches() : List.<Statement.Catch>of()) {
                for (String type : types.apply(clause)) {
                    if (!isCaught && exit.thrown().mayBe(module, type)) {
                        isCaught = exit.thrown().is(module, type);
                        ThrownType caught = isCaught
                                ? exit.thrown()
                                : new ThrownType(
                                        type,
                                        false,
                                        exit.thrown().source(),
                                        exit.thrown().unchecked());
                        State state = exit.state()
                                .with(
                                        outer.slot(outer.syntax().declaredBy(clause)),
                                        exit.result().value().holding(caught));
                        entered.computeIfAbsent(
                                        new Caught(BodySyntax.position(attempt.catches(), clause), caught),
                                        key -> new ArrayList<>())
                                .add(state);
                    }
                }
            }
            if (!isCaught) {
                handlers.exits().add(exit);
            }
        }
        entered.forEach((caught, states) ->
                ends.addAll(run(handlers, attempt.catches().get(caught.clause()).body(), State.merge(states))));
        return atLast(
                outer,
                handlers,
                ends,
                states -> attempt.last().map(last -> run(outer, last, states)).orElse(states));
    }

    private List<State> withResources(Frame frame, Statement.Try attempt, int next, List<State> states) {
        if (next == attempt.resources().size()) {
            return run(frame, attempt.body(), states);
        }
        Statement resource = attempt.resources().get(next);
        Optional<LocalVariable> variable = resource instanceof Statement.Run named
                ? frame.syntax().variable(named.expression())
                : Optional.of(frame.syntax().declaredBy(resource));
        Frame inner = frame.nested();
        List<State> ends = withResources(inner, attempt, next + 1, run(frame, resource, states));
        String type = (resource instanceof Statement.Run named
                        ? frame.body().type(named.expression())
                        : frame.body().types().type(variable.orElseThrow()))
                .name();
        UnaryOperator<State> close = state -> run.connections.close(
                frame,
                type,
                variable.map(each -> state.get(frame.slot(each)).connection()).orElse(ConnectionId.UNKNOWN),
                state);
        // After an exception of the body, that of close() is suppressed.
        Stream.concat(
                        ends.stream(),
                        inner.exits().all().stream()
                                .filter(exit -> exit.kind() != Exits.Kind.THROW)
                                .map(Exits.Exit::state))
                .forEach(state ->
                        run.failures.ofClosing(frame, type, close.apply(state).at(frame, resource.span())));
        return atLast(frame, inner, ends, open -> open.stream().map(close).toList());
    }

    /** Runs a {@code finally} block on every way out of some code. */
    private static List<State> atLast(Frame outer, Frame inner, List<State> ends, UnaryOperator<List<State>> last) {
        inner.exits()
                .all()
                .forEach(exit -> last.apply(List.of(exit.state()))
                        .forEach(state ->
                                outer.exits().add(exit.in(state.at(exit.state().position())))));
        return State.merge(last.apply(State.merge(ends)));
    }

    private List<State.Result> values(Frame frame, Optional<Expression> code, List<State> states) {
        return State.Result.merge(states.stream()
                .flatMap(state -> code.map(each -> run.expressions.evaluate(frame, each, state).stream())
                        .orElseGet(() -> Stream.of(state.giving(TrackedValue.UNKNOWN))))
                .toList());
    }

    private static <T> List<T> both(List<T> one, List<T> other) {
        return Stream.concat(one.stream(), other.stream()).toList();
    }
}
