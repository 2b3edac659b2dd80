package dev.fencing.java.flow.results;

import dev.fencing.java.flow.results.Rejection.Phase;
import dev.fencing.java.flow.results.RejectionFact.Dependence;
import dev.fencing.java.libraries.Callbacks;
import dev.fencing.java.syntax.cfg.ControlFlowGraph;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.syntax.tree.Statement;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.java.syntax.tree.TypeDeclaration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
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

    RejectionFact evaluateAs(String type, Expression expression) {
        RejectionFact value = evaluate(expression);
        return Callbacks.returnsNothing(type) ? RejectionFact.UNRELATED : value;
    }

    RejectionFact evaluate(Expression expression) {
        if (expression instanceof Expression.Value literal) {
            return RejectionFact.UNRELATED.with(literal.asWritten().replaceFirst("(?<=\\d)[lL]$", ""));
        } else if (expression instanceof Expression.Name name) {
            return variable(name.name());
        } else if (expression instanceof Expression.Select select) {
            RejectionFact target = evaluate(select.target());
            if (target.isCount() && select.name().equals("length")) {
                return path.mistaken(Mistake.LENGTH);
            }
            return target.isResult() ? RejectionFact.OPAQUE : variable(select.name());
        } else if (expression instanceof Expression.Cast cast) {
            return evaluateAs(cast.type(), cast.value());
        } else if (expression instanceof Expression.Element element) {
            path.use(evaluate(element.index()));
            RejectionFact array = evaluate(element.array());
            return array.isCount() && readsOneElement(element) ? path.mistaken(Mistake.ONE_ELEMENT) : array;
        } else if (expression instanceof Expression.Array array) {
            return combine(array.elements());
        } else if (expression instanceof Expression.Concatenation sum) {
            return combine(sum.parts()).summed();
        } else if (expression instanceof Expression.Operation operation) {
            return operation(operation);
        } else if (expression instanceof Expression.Assignment assignment) {
            return assignment(assignment);
        } else if (expression instanceof Expression.Conditional conditional) {
            return conditional(conditional);
        } else if (expression instanceof Expression.Switch choice) {
            return nested(choice.span(), () -> ControlFlowGraph.of(choice), Map.of(), false);
        } else if (expression instanceof Expression.Lambda lambda) {
            return lambda(lambda, RejectionFact.UNRELATED, false);
        }
        return new CallTransfer(path, this).evaluate(expression);
    }

    /** Whether the body reads the array at one fixed index only, and does not use it as a mutable variable. */
    private boolean readsOneElement(Expression.Element element) {
        String array = PathState.nameOf(element);
        Predicate<Expression> same = each ->
                each instanceof Expression.Element && PathState.nameOf(each).equals(array);
        return Trees.find(element.index(), Expression.Name.class)
                        .allMatch(name -> name.name().equals(array))
                && Trees.find(rejection.body, Expression.Assignment.class).noneMatch(each -> same.test(each.target()))
                && Trees.find(rejection.body, Expression.Element.class)
                                .filter(same)
                                .map(each -> each.index() instanceof Expression.Value index ? index.asWritten() : "")
                                .distinct()
                                .count()
                        == 1;
    }

    private RejectionFact variable(String name) {
        if (path.variables.containsKey(name) || !CONSTANT_NAME.matcher(name).matches()) {
            return path.get(name);
        }
        return RejectionFact.UNRELATED.with(CONSTANTS.getOrDefault(name, name));
    }

    private RejectionFact combine(List<Expression> parts) {
        return parts.stream().map(this::evaluate).reduce(RejectionFact.UNRELATED, RejectionFact::combine);
    }

    RejectionFact matches(RejectionFact selector, List<Expression> labels) {
        RejectionFact result = selector.with(false);
        for (Expression label : labels) {
            RejectionFact match = label instanceof Expression.TypePattern pattern
                    ? ComparisonFolding.instanceOf(selector, pattern.type().name())
                    : ComparisonFolding.compare(selector, "==", beside(selector, label, evaluate(label)));
            if (match.truth().orElse(false) || (labels.size() == 1 && match.equals(RejectionFact.ANY_APPLIED))) {
                return match;
            }
            result = result.join(match);
        }
        return result;
    }

    private RejectionFact operation(Expression.Operation operation) {
        List<Expression> operands = operation.operands();
        String operator = operation.operator();
        if (operator.equals("&&") || operator.equals("||")) {
            return shortCircuit(operands, operator.equals("||"));
        }
        if (operands.size() == 2 && ComparisonFolding.isComparison(operator)) {
            RejectionFact first = evaluate(operands.get(0));
            RejectionFact right = beside(first, operands.get(1), evaluate(operands.get(1)));
            RejectionFact left = beside(right, operands.get(0), first);
            if (path.phase == Phase.NOTICED
                    && operator.matches("[=!]=")
                    && List.of(left, right).contains(RejectionFact.ZERO_ROWS)
                    && Stream.of(left, right).anyMatch(each -> each.constant().matches("-[1-9]"))) {
                // By itself, "count != SUCCESS_NO_INFO" is no test. After "count != 1 &&", it is the rest of one.
                return new RejectionFact(Dependence.CONTROL, String.valueOf(operator.equals("!=")));
            }
            RejectionFact compared = ComparisonFolding.compare(
                    left.equals(RejectionFact.NO_ROWS) ? RejectionFact.OPAQUE : left,
                    operator,
                    right.equals(RejectionFact.NO_ROWS) ? RejectionFact.OPAQUE : right);
            return (left.isCount() || right.isCount()) && compared.equals(RejectionFact.UNRELATED)
                    ? path.mistaken(Mistake.SAME_FOR_BOTH)
                    : compared;
        }
        if (operator.equals("instanceof")
                && operands.get(operands.size() - 1) instanceof Expression.TypePattern pattern) {
            return ComparisonFolding.instanceOf(
                    evaluate(operands.get(0)), pattern.type().name());
        }
        if (operands.size() != 1) {
            return combine(operands).with("");
        }
        RejectionFact value = evaluate(operands.get(0));
        if (operator.contains("++") || operator.contains("--")) {
            boolean counts = path.reacting && operator.contains("++");
            RejectionFact changed = value.isResult() ? RejectionFact.OPAQUE : RejectionFact.UNRELATED;
            path.set(
                    PathState.nameOf(operands.get(0)),
                    counts ? new RejectionFact(Dependence.CONTROL, RejectionFact.POSITIVE) : changed);
            return changed;
        }
        if (operator.startsWith("-") && !value.constant().isEmpty()) {
            return value.with(value.isResult() ? "" : "-" + value.constant());
        }
        return value.truth().map(truth -> value.with(!truth)).orElse(value.with(""));
    }

    /** A constant has its value beside a count. Elsewhere its name decides, as that of a status code. */
    private RejectionFact beside(RejectionFact other, Expression code, RejectionFact value) {
        boolean isCount =
                other.summed().equals(RejectionFact.SUM) || other.constant().equals(RejectionFact.POSITIVE);
        return isCount && value.dependence() == Dependence.NONE
                ? rejection
                        .calls
                        .number(code)
                        .map(String::valueOf)
                        .map(value::with)
                        .orElse(value)
                : value;
    }

    private RejectionFact shortCircuit(List<Expression> operands, boolean decisive) {
        RejectionFact result = RejectionFact.UNRELATED.with(!decisive);
        for (int i = 0; i < operands.size(); i++) {
            RejectionFact operand = evaluate(operands.get(i));
            if (operand.isResult()
                    && operands.subList(i + 1, operands.size()).stream().anyMatch(FactEvaluator::hasSideEffects)) {
                path.use(operand);
            }
            result = result.join(operand);
            if (operand.dependence() != Dependence.NONE && operand.truth().equals(Optional.of(decisive))) {
                return result.with(decisive);
            }
        }
        return result;
    }

    private RejectionFact conditional(Expression.Conditional conditional) {
        RejectionFact condition = evaluate(conditional.condition());
        if (condition.dependence() == Dependence.NONE) {
            return evaluate(conditional.whenTrue()).combine(evaluate(conditional.whenFalse()));
        }
        if (hasSideEffects(conditional.whenTrue()) || hasSideEffects(conditional.whenFalse())) {
            path.use(condition);
            path.advance(Phase.HANDLED);
        }
        return condition
                .truth()
                .map(holds -> evaluate(holds ? conditional.whenTrue() : conditional.whenFalse()))
                .orElse(RejectionFact.UNRELATED)
                .atLeast(condition.dependence());
    }

    private static boolean hasSideEffects(Expression expression) {
        return Trees.expressionsIn(expression).stream()
                .anyMatch(each -> each instanceof Expression.Call || each instanceof Expression.Assignment);
    }

    private RejectionFact assignment(Expression.Assignment assignment) {
        String name = PathState.nameOf(assignment.target());
        RejectionFact value = evaluate(assignment.value());
        RejectionFact old = path.get(name);
        if (assignment.operator().equals("+=")) {
            boolean sole = old.constant().equals("0")
                    && Trees.find(rejection.body, Statement.Loop.class)
                            .noneMatch(loop -> loop.span().contains(assignment.span()));
            value = sole ? value : value.combine(old).summed();
        } else if (assignment.operator().equals("|=")
                && (value.equals(RejectionFact.FALSE) || old.equals(RejectionFact.ANY_APPLIED))) {
            value = RejectionFact.ANY_APPLIED;
        } else if (!assignment.operator().equals("=")) {
            value = value.combine(old).with("");
        } else if (assignment.target() instanceof Expression.Element) {
            value = value.combine(old);
        }
        if (assignment.target() instanceof Expression.Select || !path.variables.containsKey(name)) {
            path.use(value);
        }
        if (path.reacting && assignment.operator().equals("=")) {
            rejection.recorded = true;
            value = value.atLeast(Dependence.CONTROL);
        }
        if (old.isResult() && !value.carriesResult() && path.phase.isUntested()) {
            path.mistaken(Mistake.OVERWRITTEN);
        }
        path.set(name, value);
        return value;
    }

    /** Evaluates a lambda whose parameters receive {@code argument}, and returns the fact of its result. */
    RejectionFact lambda(Expression.Lambda lambda, RejectionFact argument, boolean repeated) {
        Map<String, RejectionFact> parameters = new HashMap<>();
        lambda.parameters().forEach(each -> parameters.put(each.name(), argument));
        boolean loops = repeated && !path.phase.isUntested() && !rejection.calls.claimsPerIteration(lambda.span());
        RejectionFact result = nested(lambda.span(), graph(lambda.body(), loops), parameters, true);
        return lambda.givesNothing().orElse(false) ? RejectionFact.UNRELATED : result;
    }

    void localClass(TypeDeclaration type) {
        Stream.concat(type.initializers().stream(), type.methods().stream().flatMap(method -> method.body().stream()))
                .forEach(body -> path.use(nested(body.span(), graph(body, false), Map.of(), true)));
    }

    private Supplier<ControlFlowGraph> graph(Statement body, boolean loops) {
        return () -> rejection.graphs.computeIfAbsent(body, loops ? ControlFlowGraph::repeating : ControlFlowGraph::of);
    }

    private RejectionFact nested(
            Span span, Supplier<ControlFlowGraph> graph, Map<String, RejectionFact> parameters, boolean callback) {
        hidRejection = false;
        if (path.phase == Phase.BEFORE && !(path.rejects && span.contains(rejection.origin))) {
            return RejectionFact.UNRELATED;
        }
        Map<String, RejectionFact> entry = new HashMap<>(path.variables);
        entry.putAll(parameters);
        RejectionFact outer = path.get(RejectionFlow.RESULT);
        RejectionFlow flow = new RejectionFlow(rejection, graph.get(), true);
        Map<Phase, Map<String, RejectionFact>> exit =
                flow.solve(path.reacting && !span.contains(rejection.origin) ? Phase.HANDLED : path.phase, entry);
        exit.values().stream().reduce(RejectionFlow::joinVariables).ifPresent(path.variables::putAll);
        hidRejection = exit.containsKey(Phase.NOTICED)
                && flow.returned().isEmpty()
                && !rejection.recorded
                && rejection.attempt.isEmpty();
        path.set(RejectionFlow.RESULT, outer);
        path.advance(exit.keySet().stream().anyMatch(Phase::isUntested) ? Phase.UNTESTED : Phase.EXCUSED);
        path.ended |= !callback && exit.isEmpty();
        boolean fails = exit.isEmpty() && parameters.values().stream().anyMatch(RejectionFact::isResult);
        return flow.returned().orElse(fails ? RejectionFact.COMPLETION : RejectionFact.UNRELATED);
    }

    /** Whether the last lambda noticed the rejection and returned as usual. */
    boolean hidRejection() {
        return hidRejection;
    }
}
