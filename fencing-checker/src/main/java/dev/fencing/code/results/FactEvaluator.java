package dev.fencing.code.results;

import dev.fencing.code.cfg.ControlFlowGraph;
import dev.fencing.code.library.Callbacks;
import dev.fencing.code.results.Fact.Dependence;
import dev.fencing.code.results.Rejection.Phase;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.Span;
import dev.fencing.code.tree.Trees;
import dev.fencing.code.tree.TypeDeclaration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Evaluates expressions to facts on one path. */
final class FactEvaluator {

    private static final Pattern CONSTANT_NAME = Pattern.compile("[A-Z][A-Z0-9_]+");

    private static final Map<String, String> CONSTANTS =
            Map.of("TRUE", "true", "FALSE", "false", "SUCCESS_NO_INFO", "-2", "EXECUTE_FAILED", "-3");

    private final PathState path;
    private final Rejection rejection;
    private boolean hidRejection;

    FactEvaluator(PathState path) {
        this.path = path;
        this.rejection = path.rejection;
    }

    Fact evaluateAs(String type, Expression expression) {
        Fact value = evaluate(expression);
        return Callbacks.returnsNothing(type) ? Fact.UNRELATED : value;
    }

    Fact evaluate(Expression expression) {
        if (expression instanceof Expression.Value literal) {
            return Fact.UNRELATED.with(literal.asWritten().replaceFirst("(?<=\\d)[lL]$", ""));
        } else if (expression instanceof Expression.Name name) {
            return variable(name.name());
        } else if (expression instanceof Expression.Select select) {
            Fact target = evaluate(select.target());
            if (target.isCount() && select.name().equals("length")) {
                return Fact.UNRELATED;
            }
            return target.isResult() ? Fact.OPAQUE : variable(select.name());
        } else if (expression instanceof Expression.Cast cast) {
            return evaluateAs(cast.type(), cast.value());
        } else if (expression instanceof Expression.Element element) {
            rejection.escape(evaluate(element.index()));
            return evaluate(element.array());
        } else if (expression instanceof Expression.Array array) {
            return combine(array.elements());
        } else if (expression instanceof Expression.Concatenation sum) {
            return combine(sum.parts()).with("");
        } else if (expression instanceof Expression.Operation operation) {
            return operation(operation);
        } else if (expression instanceof Expression.Assignment assignment) {
            return assignment(assignment);
        } else if (expression instanceof Expression.Conditional conditional) {
            return conditional(conditional);
        } else if (expression instanceof Expression.Switch choice) {
            return nested(choice.span(), () -> ControlFlowGraph.of(choice), Map.of(), false);
        } else if (expression instanceof Expression.Lambda lambda) {
            return lambda(lambda, Fact.UNRELATED, false);
        }
        return new CallTransfer(path, this).evaluate(expression);
    }

    private Fact variable(String name) {
        if (path.variables.containsKey(name) || !CONSTANT_NAME.matcher(name).matches()) {
            return path.get(name);
        }
        return Fact.UNRELATED.with(CONSTANTS.getOrDefault(name, name));
    }

    private Fact combine(List<Expression> parts) {
        return parts.stream().map(this::evaluate).reduce(Fact.UNRELATED, Fact::combine);
    }

    Fact matches(Fact selector, List<Expression> labels) {
        Fact result = selector.with(false);
        for (Expression label : labels) {
            Fact match = label instanceof Expression.TypePattern pattern
                    ? Comparisons.instanceOf(selector, pattern.type().name())
                    : Comparisons.compare(selector, "==", evaluate(label));
            if (match.truth().orElse(false)) {
                return match;
            }
            result = result.join(match);
        }
        return result;
    }

    private Fact operation(Expression.Operation operation) {
        List<Expression> operands = operation.operands();
        String operator = operation.operator();
        if (operator.equals("&&") || operator.equals("||")) {
            return shortCircuit(operands, operator.equals("||"));
        }
        if (operands.size() == 2 && Comparisons.isComparison(operator)) {
            return Comparisons.compare(evaluate(operands.get(0)), operator, evaluate(operands.get(1)));
        }
        if (operator.equals("instanceof")
                && operands.get(operands.size() - 1) instanceof Expression.TypePattern pattern) {
            return Comparisons.instanceOf(
                    evaluate(operands.get(0)), pattern.type().name());
        }
        if (operands.size() != 1) {
            return combine(operands).with("");
        }
        Fact value = evaluate(operands.get(0));
        if (operator.contains("++") || operator.contains("--")) {
            boolean counts = path.reacting && operator.contains("++");
            path.set(
                    PathState.nameOf(operands.get(0)),
                    counts
                            ? new Fact(Dependence.CONTROL, Fact.POSITIVE)
                            : value.isResult() ? Fact.OPAQUE : Fact.UNRELATED);
            return value.isResult() ? Fact.OPAQUE : Fact.UNRELATED;
        }
        if (operator.startsWith("-") && !value.constant().isEmpty()) {
            return value.with(value.isResult() ? "" : "-" + value.constant());
        }
        return value.truth().map(truth -> value.with(!truth)).orElse(value.with(""));
    }

    private Fact shortCircuit(List<Expression> operands, boolean decisive) {
        Fact result = Fact.UNRELATED.with(!decisive);
        for (int i = 0; i < operands.size(); i++) {
            Fact operand = evaluate(operands.get(i));
            if (operand.isResult()
                    && operands.subList(i + 1, operands.size()).stream().anyMatch(FactEvaluator::hasSideEffects)) {
                rejection.escape(operand);
            }
            result = result.join(operand);
            if (operand.dependence() != Dependence.NONE && operand.truth().equals(Optional.of(decisive))) {
                return result.with(decisive);
            }
        }
        return result;
    }

    private Fact conditional(Expression.Conditional conditional) {
        Fact condition = evaluate(conditional.condition());
        if (condition.dependence() == Dependence.NONE) {
            return evaluate(conditional.whenTrue()).combine(evaluate(conditional.whenFalse()));
        }
        if (hasSideEffects(conditional.whenTrue()) || hasSideEffects(conditional.whenFalse())) {
            rejection.escape(condition);
            path.advance(Phase.HANDLED);
        }
        return condition
                .truth()
                .map(holds -> evaluate(holds ? conditional.whenTrue() : conditional.whenFalse()))
                .orElse(Fact.UNRELATED)
                .atLeast(condition.dependence());
    }

    private static boolean hasSideEffects(Expression expression) {
        return Trees.expressionsIn(expression).stream()
                .anyMatch(each -> each instanceof Expression.Call || each instanceof Expression.Assignment);
    }

    private Fact assignment(Expression.Assignment assignment) {
        String name = PathState.nameOf(assignment.target());
        Fact value = evaluate(assignment.value());
        if (!assignment.operator().equals("=")) {
            value = value.combine(path.get(name)).with("");
        } else if (assignment.target() instanceof Expression.Element) {
            value = value.combine(path.get(name));
        }
        if (assignment.target() instanceof Expression.Select || !path.variables.containsKey(name)) {
            rejection.escape(value);
        }
        if (path.reacting && assignment.operator().equals("=")) {
            rejection.recorded = true;
            value = value.atLeast(Dependence.CONTROL);
        }
        boolean held = path.get(name).isResult();
        path.set(name, value);
        rejection.overwritten |= held
                && path.phase == Phase.UNTESTED
                && !rejection.used
                && assignment.span().contains(rejection.origin)
                && path.variables.values().stream().noneMatch(Fact::isResult);
        return value;
    }

    /** Evaluates a lambda whose parameters receive {@code argument}, and returns the fact of its result. */
    Fact lambda(Expression.Lambda lambda, Fact argument, boolean repeated) {
        Map<String, Fact> parameters = new HashMap<>();
        lambda.parameters().forEach(each -> parameters.put(each.name(), argument));
        boolean loops = repeated && !rejection.calls.claimsPerIteration(lambda.span());
        Fact result = nested(
                lambda.span(),
                () -> rejection.graphs.computeIfAbsent(
                        lambda.body(), loops ? ControlFlowGraph::repeating : ControlFlowGraph::of),
                parameters,
                true);
        return lambda.givesNothing().orElse(false) ? Fact.UNRELATED : result;
    }

    void localClass(TypeDeclaration type) {
        Stream.concat(type.initializers().stream(), type.methods().stream().flatMap(method -> method.body().stream()))
                .forEach(body -> rejection.escape(nested(
                        body.span(),
                        () -> rejection.graphs.computeIfAbsent(body, ControlFlowGraph::of),
                        Map.of(),
                        true)));
    }

    private Fact nested(Span span, Supplier<ControlFlowGraph> graph, Map<String, Fact> parameters, boolean callback) {
        hidRejection = false;
        if (path.phase == Phase.BEFORE && !(path.rejects && span.contains(rejection.origin))) {
            return Fact.UNRELATED;
        }
        Map<String, Fact> entry = new HashMap<>(path.variables);
        entry.putAll(parameters);
        RejectionFlow flow = new RejectionFlow(rejection, graph.get());
        Map<Phase, Map<String, Fact>> exit =
                flow.solve(path.reacting && !span.contains(rejection.origin) ? Phase.HANDLED : path.phase, entry);
        exit.values().stream().reduce(RejectionFlow::joinVariables).ifPresent(path.variables::putAll);
        hidRejection = exit.containsKey(Phase.NOTICED)
                && flow.returned().isEmpty()
                && !rejection.recorded
                && rejection.attempt.isEmpty();
        path.advance(Phase.UNTESTED);
        path.ended |= !callback && exit.isEmpty();
        return flow.returned()
                .orElse(
                        exit.isEmpty() && parameters.values().stream().anyMatch(Fact::isResult)
                                ? Fact.COMPLETION
                                : Fact.UNRELATED);
    }

    /** Whether the last lambda noticed the rejection and returned as usual. */
    boolean hidRejection() {
        return hidRejection;
    }
}
