package dev.fencing.code.checks;

import dev.fencing.code.library.Effects;
import dev.fencing.code.state.MethodState;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.Method;
import dev.fencing.code.tree.Span;
import dev.fencing.code.tree.Statement;
import dev.fencing.code.tree.Trees;
import dev.fencing.rule.Rule;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reports external calls in a job handler that have no deduplication key or precondition.
 *
 * <p>The key may be set in the statement of the call, or in any statement that declares or configures a variable it
 * uses.
 */
final class EffectCheck {

    /** A statement, and the variables that it mentions. */
    private record Step(Span span, Expression expression, Set<String> names) {

        /** Returns the variable that the step configures, as opposed to sending it. */
        Optional<String> prepared() {
            boolean configures = expression instanceof Expression.Call
                    && Trees.chain(expression).stream().noneMatch(call -> Effects.isSent(call.name()));
            return configures && Trees.root(expression) instanceof Expression.Name name
                    ? Optional.of(name.name())
                    : Optional.empty();
        }
    }

    private final MethodState body;
    private final List<Step> steps = new ArrayList<>();
    private final Map<String, List<Step>> declaring = new HashMap<>();
    private final Map<String, List<Step>> preparing = new HashMap<>();

    private EffectCheck(MethodState body) {
        this.body = body;
    }

    /** Looks at the effects that were met in a handler. */
    static void check(MethodState body, Method handler) {
        if (body.effects().isEmpty()) {
            return;
        }
        EffectCheck check = new EffectCheck(body);
        Trees.forEachStatement(handler, check::step);
        for (Span effect : body.effects()) {
            if (!check.isDeduplicated(effect)) {
                body.report(
                        Rule.UnmediatedEffect,
                        effect,
                        "This external call has no deduplication key or precondition, so a stale worker can repeat it.",
                        "Send a key that is stable for this job and step (Idempotency-Key), or a precondition (If-Match).");
            }
        }
    }

    private void step(Statement statement) {
        if (statement instanceof Statement.Local local) {
            local.initializer().ifPresent(value -> add(local.span(), Optional.of(local.name()), value));
        } else if (statement instanceof Statement.Run run
                && run.expression() instanceof Expression.Assignment assignment
                && assignment.target() instanceof Expression.Name name) {
            add(run.span(), Optional.of(name.name()), assignment.value());
        } else if (statement instanceof Statement.Run run) {
            add(run.span(), Optional.empty(), run.expression());
        } else if (statement instanceof Statement.Return returned) {
            returned.value().ifPresent(value -> add(returned.span(), Optional.empty(), value));
        } else if (statement instanceof Statement.If branch) {
            add(branch.condition().span(), Optional.empty(), branch.condition());
        }
    }

    private void add(Span span, Optional<String> declared, Expression expression) {
        Set<String> names = Trees.find(expression, Expression.Name.class)
                .map(Expression.Name::name)
                .collect(Collectors.toCollection(HashSet::new));
        declared.ifPresent(names::add);
        Step step = new Step(span, expression, names);
        steps.add(step);
        declared.ifPresent(name ->
                declaring.computeIfAbsent(name, key -> new ArrayList<>()).add(step));
        step.prepared()
                .filter(name -> !hasEffect(step))
                .ifPresent(name -> preparing
                        .computeIfAbsent(name, key -> new ArrayList<>())
                        .add(step));
    }

    private boolean hasEffect(Step step) {
        return body.effects().stream().anyMatch(step.span()::contains);
    }

    private boolean isDeduplicated(Span effect) {
        Deque<Step> rest = new ArrayDeque<>();
        steps.stream()
                .filter(step -> step.span().contains(effect))
                .min(Comparator.comparingInt(
                        step -> step.span().end() - step.span().start()))
                .ifPresent(rest::push);
        Set<Span> seen = new HashSet<>();
        while (!rest.isEmpty()) {
            Step next = rest.pop();
            if (!seen.add(next.span())) {
                continue;
            }
            if (Trees.find(next.expression(), Expression.Call.class).anyMatch(this::hasKey)) {
                return true;
            }
            for (String name : next.names()) {
                rest.addAll(declaring.getOrDefault(name, List.of()));
                rest.addAll(preparing.getOrDefault(name, List.of()));
            }
        }
        return false;
    }

    private boolean hasKey(Expression.Call call) {
        boolean named = Effects.isKey(call.name())
                || call.arguments().stream().flatMap(this::names).anyMatch(Effects::isKey);
        return named && call.arguments().stream().noneMatch(this::isNondeterministic);
    }

    /** Returns the string value of an argument and the name of its constant. */
    private Stream<String> names(Expression argument) {
        if (argument instanceof Expression.Text text) {
            return Stream.of(text.text().text());
        }
        if (!(argument instanceof Expression.Name) && !(argument instanceof Expression.Select)) {
            return Stream.empty();
        }
        Stream<String> texts = body.module().strings(argument, body.place().in()).stream();
        return argument instanceof Expression.Select select ? Stream.concat(texts, Stream.of(select.name())) : texts;
    }

    private boolean isNondeterministic(Expression argument) {
        return makesNew(argument)
                || Trees.find(argument, Expression.Name.class)
                        .flatMap(name -> declaring.getOrDefault(name.name(), List.of()).stream())
                        .anyMatch(step -> makesNew(step.expression()));
    }

    private static boolean makesNew(Expression expression) {
        return Trees.find(expression, Expression.Call.class).anyMatch(call -> Effects.isNondeterministic(call.name()));
    }
}
