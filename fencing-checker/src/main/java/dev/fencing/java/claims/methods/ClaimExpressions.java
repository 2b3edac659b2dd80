package dev.fencing.java.claims.methods;

import dev.fencing.java.claims.methods.ValueOnPath.Plain;
import dev.fencing.java.claims.methods.ValueOnPath.Range;
import dev.fencing.java.libraries.Containers;
import dev.fencing.java.program.types.Constants;
import dev.fencing.java.program.types.Lambdas;
import dev.fencing.java.syntax.cfg.ControlFlowGraph;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Trees;
import java.util.List;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.stream.Stream;

/** Evaluates the expressions of a claim method. A condition that is not understood can go both ways. */
record ClaimExpressions(WonClaims method) {

    List<ClaimPath> evaluate(Expression code, ClaimPath path) {
        Optional<ValueOnPath> constant =
                Constants.of(method.body().types(), code).map(ValueOnPath::of);
        if (constant.isPresent()) {
            return List.of(path.giving(constant.get()));
        } else if (code instanceof Expression.Name || code instanceof Expression.Select) {
            return variable(code, path);
        } else if (code instanceof Expression.Cast cast) {
            return method.evaluate(cast.value(), path);
        } else if (code instanceof Expression.Element element) {
            return ClaimPath.map(
                    method.evaluate(element.array(), path),
                    each -> each.giving(each.value().element()));
        } else if (code instanceof Expression.Concatenation sum) {
            return fold(sum.parts(), path.giving(Range.ZERO), ValueOnPath::plus);
        } else if (code instanceof Expression.Operation operation) {
            return operation(operation, path);
        } else if (code instanceof Expression.Conditional choice) {
            return choose(
                    choice.condition(),
                    path,
                    each -> method.evaluate(choice.whenTrue(), each),
                    each -> method.evaluate(choice.whenFalse(), each));
        } else if (code instanceof Expression.Switch choice) {
            return new ClaimFlow(method).run(ControlFlowGraph.of(choice), path);
        } else if (code instanceof Expression.Assignment assignment) {
            return ClaimPath.map(method.evaluate(assignment.value(), path), each -> assign(assignment, each));
        } else if (code instanceof Expression.Call call) {
            return new ClaimCallbacks(method).call(call, path);
        } else if (Lambdas.isClosure(code)) {
            return new ClaimCallbacks(method).run(code, path.giving(Plain.UNKNOWN));
        } else if (code instanceof Expression.New created) {
            boolean isEmpty = Containers.copiesElements(method.typeOf(created))
                    && created.arguments().stream()
                            .allMatch(each -> method.typeOf(each).equals("int")
                                    || Trees.methodOf(each).equals("size"));
            return isEmpty ? List.of(path.giving(Plain.EMPTY)) : combine(created.arguments(), path);
        }
        return combine(code instanceof Expression.Array array ? array.elements() : List.of(), path);
    }

    private List<ClaimPath> combine(List<Expression> parts, ClaimPath path) {
        return fold(parts, path.giving(Plain.UNKNOWN), ValueOnPath::with);
    }

    /** Evaluates expressions in order, and combines each value with that of the path so far. */
    List<ClaimPath> fold(List<Expression> parts, ClaimPath start, BinaryOperator<ValueOnPath> operator) {
        List<ClaimPath> paths = List.of(start);
        for (Expression part : parts) {
            paths = ClaimPath.then(
                    paths,
                    left -> ClaimPath.map(
                            method.evaluate(part, left),
                            right -> right.giving(operator.apply(left.value(), right.value()))));
        }
        return paths;
    }

    private List<ClaimPath> variable(Expression name, ClaimPath path) {
        if (!(name instanceof Expression.Select select) || Trees.isThis(select.target())) {
            return List.of(path.giving(path.get(Trees.nameOf(name))));
        } else {
            return ClaimPath.then(
                    method.evaluate(select.target(), path),
                    each -> select.name().equals("length")
                            ? ifEmpty(select.target(), each, Range.ZERO, method.sizeOf(select.target()))
                            : List.of(each.giving(method.property(select, select.name(), each.value()))));
        }
    }

    /** Splits a path, whose value is that of a container, by whether the container is empty. */
    List<ClaimPath> ifEmpty(Expression container, ClaimPath path, ValueOnPath then, ValueOnPath otherwise) {
        return path.value().is(Plain.EMPTY)
                ? List.of(path.giving(then))
                : List.of(method.without(container, Plain.EMPTY, path).giving(then), path.giving(otherwise));
    }

    private ClaimPath assign(Expression.Assignment assignment, ClaimPath path) {
        String name = variableOf(assignment.target());
        ValueOnPath value = switch (assignment.operator()) {
            case "=" -> method.kept(assignment.value(), path);
            case "+=" -> path.get(name).plus(path.value());
            case "|=" -> path.value().is(Plain.FALSE) ? path.get(name) : Plain.UNKNOWN;
            default -> path.get(name).with(path.value());
        };
        boolean isPart = assignment.target() instanceof Expression.Select field && !Trees.isThis(field.target());
        return path.set(name, isPart ? path.get(name).with(value) : value).giving(value);
    }

    private static String variableOf(Expression target) {
        if (target instanceof Expression.Select field && !Trees.isThis(field.target())) {
            return variableOf(field.target());
        }
        return target instanceof Expression.Element element ? variableOf(element.array()) : Trees.nameOf(target);
    }

    private List<ClaimPath> operation(Expression.Operation operation, ClaimPath path) {
        List<Expression> operands = operation.operands();
        Optional<String> changed = Trees.changedBy(operation).map(ClaimExpressions::variableOf);
        if (changed.isPresent()) {
            ValueOnPath step = operation.operator().contains("++") ? Range.POSITIVE : Plain.UNKNOWN;
            ValueOnPath old = path.get(changed.get());
            return List.of(path.set(changed.get(), old.plus(step)).giving(old.with(step)));
        }
        return switch (operation.operator()) {
            case "&&" -> shortCircuit(operands, false, path);
            case "||" -> shortCircuit(operands, true, path);
            case "!" -> negated(method.evaluate(operands.get(0), path));
            case "==" -> equal(operands, path);
            case "!=" -> negated(equal(operands, path));
            case "<" -> compare(operands, path, ValueOnPath::lessThan);
            case ">=" -> negated(compare(operands, path, ValueOnPath::lessThan));
            case ">" -> compare(operands, path, (left, right) -> right.lessThan(left));
            case "<=" -> negated(compare(operands, path, (left, right) -> right.lessThan(left)));
            default ->
                operands.size() == 1 && operation.operator().startsWith("-")
                        ? fold(
                                operands,
                                path,
                                (any, value) -> value instanceof Range number
                                        ? new Range(-number.most(), -number.least(), false)
                                        : value)
                        : combine(operands, path);
        };
    }

    private List<ClaimPath> equal(List<Expression> operands, ClaimPath path) {
        Expression tested = operands.get(Trees.isLiteral(operands.get(0), "null") ? 1 : 0);
        if (operands.stream().noneMatch(each -> Trees.isLiteral(each, "null"))) {
            return compare(operands, path, ValueOnPath::equalTo);
        }
        return ClaimPath.then(
                method.evaluate(tested, path),
                each -> each.value().isUnproved()
                        ? List.of(method.without(tested, Plain.NULL, each).giving(Plain.TRUE), each.giving(Plain.FALSE))
                        : List.of(each.giving(each.value().equalTo(Plain.NULL))));
    }

    List<ClaimPath> compare(List<Expression> operands, ClaimPath path, BinaryOperator<ValueOnPath> test) {
        return ClaimPath.then(
                method.evaluate(operands.get(0), path), left -> fold(operands.subList(1, operands.size()), left, test));
    }

    private List<ClaimPath> shortCircuit(List<Expression> operands, boolean decisive, ClaimPath path) {
        if (operands.isEmpty()) {
            return List.of(path.giving(ValueOnPath.of(!decisive)));
        }
        Function<ClaimPath, List<ClaimPath>> stop = each -> List.of(each.giving(ValueOnPath.of(decisive)));
        Function<ClaimPath, List<ClaimPath>> rest =
                each -> shortCircuit(operands.subList(1, operands.size()), decisive, each);
        return choose(operands.get(0), path, decisive ? stop : rest, decisive ? rest : stop);
    }

    List<ClaimPath> choose(
            Expression condition,
            ClaimPath path,
            Function<ClaimPath, List<ClaimPath>> then,
            Function<ClaimPath, List<ClaimPath>> otherwise) {
        return ClaimPath.then(
                method.evaluate(condition, path),
                each -> Stream.of(true, false)
                        .filter(each.value()::mayBe)
                        .flatMap(truth -> (truth ? then : otherwise).apply(each).stream())
                        .toList());
    }

    private static List<ClaimPath> negated(List<ClaimPath> paths) {
        return ClaimPath.map(paths, each -> each.giving(each.value().negated()));
    }
}
