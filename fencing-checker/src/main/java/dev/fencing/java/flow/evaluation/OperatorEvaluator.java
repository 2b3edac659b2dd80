package dev.fencing.java.flow.evaluation;

import dev.fencing.finding.Provenance;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.scope.LocalVariable;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Parameter;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.java.values.Lattice;
import dev.fencing.java.values.Sequences;
import dev.fencing.java.values.Store;
import dev.fencing.java.values.Value;
import dev.fencing.java.values.strings.TextExpression;
import java.util.List;
import java.util.Optional;

/** Evaluates conditional expressions, concatenations, array accesses and other operators. */
record OperatorEvaluator(MethodState body, ExpressionEvaluator evaluator) {

    Value either(Expression.Conditional conditional) {
        evaluator.read(conditional.condition());
        Expression one = conditional.whenTrue();
        Expression other = conditional.whenFalse();
        Optional<Boolean> known = truth(conditional.condition());
        if (known.isPresent()) {
            return evaluator.read(known.get() ? one : other);
        }
        Store before = body.memory().store();
        Value left = evaluator.read(one);
        Store afterLeft = body.memory().store();
        body.memory().restore(before);
        Value right = evaluator.read(other);
        body.memory().restore(afterLeft.join(body.memory().store()));
        if ((left instanceof Value.Text || right instanceof Value.Text)
                && left.cells().isEmpty()
                && right.cells().isEmpty()) {
            return new Value.Text(
                    TextExpression.either(evaluator.text(left, one.span()), evaluator.text(right, other.span())));
        }
        return Lattice.join(left, right, other.span());
    }

    /** Returns the value of a flag for which the call being evaluated passes a literal. */
    Optional<Boolean> truth(Expression condition) {
        BodySyntax syntax = body.syntax();
        return body.isInlined()
                        && syntax.variable(condition)
                                        .map(LocalVariable::declaration)
                                        .orElse(null)
                                instanceof Parameter
                        && syntax.inputOf(condition).isEmpty()
                ? body.variables().valueOf(condition).truth()
                : Optional.empty();
    }

    Value concatenation(Expression.Concatenation concatenation) {
        TextExpression joined = new TextExpression.Nothing();
        boolean isText = false;
        Optional<Integer> sum = Optional.of(0);
        ConstantObjects constants = new ConstantObjects(body, evaluator);
        for (Expression part : concatenation.parts()) {
            Value value = constants.asString(part).orElseGet(() -> evaluator.read(part));
            sum = sum.flatMap(before -> value.number().map(next -> before + next));
            isText |= value instanceof Value.Text
                    || value instanceof Value.DeclaredText
                    || body.types().hasType(part, "java.lang.String"::equals);
            joined = joined.then(evaluator.text(value, part.span()));
        }
        return isText
                ? new Value.Text(joined)
                : Value.other(evaluator.written(concatenation.span()), sum.map(String::valueOf));
    }

    Value operation(Expression.Operation operation) {
        Optional<Value> counted = new AssignmentEvaluator(body, evaluator).counted(operation);
        if (counted.isPresent()) {
            return counted.get();
        }
        // The right operand of a short-circuit operator may be skipped.
        boolean decides =
                operation.operator().equals("&&") || operation.operator().equals("||");
        List<Expression> operands = operation.operands();
        Value first = operands.isEmpty() ? Value.unknown() : evaluator.read(operands.get(0));
        for (Expression operand : operands.subList(Math.min(1, operands.size()), operands.size())) {
            if (operand instanceof Expression.TypePattern pattern) {
                evaluator.code().match(pattern, first);
            } else if (decides) {
                body.memory().optionally(() -> evaluator.read(operand));
            } else {
                Optional<Integer> second = evaluator.read(operand).number();
                if (operation.operator().equals("-") && operands.size() == 2) {
                    return Value.other(
                            evaluator.written(operation.span()),
                            first.number().flatMap(left -> second.map(right -> String.valueOf(left - right))));
                }
            }
        }
        Trees.changedBy(operation)
                .ifPresent(
                        target -> new AssignmentEvaluator(body, evaluator).store(target, evaluator.opaque(operation)));
        return evaluator.opaque(operation);
    }

    Value element(Expression.Element element) {
        Value array = evaluator.read(element.array());
        Value index = evaluator.read(element.index());
        Optional<Value> anyRow = Sequences.element(array, element.span());
        if (array instanceof Value.Row && anyRow.isPresent()) {
            return anyRow.get();
        }
        if (array instanceof Value.Row row
                && index.number().filter(at -> at < row.elements().size()).isPresent()) {
            return row.elements().get(index.number().get()).current();
        }
        if (array instanceof Value.Row row
                && Value.DeclaredText.anyOf(row.elements()).isPresent()) {
            return Value.DeclaredText.anyOf(row.elements()).orElseThrow();
        }
        boolean any = !(Sequences.withoutObjects(array).any() instanceof Provenance.Other);
        return any ? Value.unknown() : evaluator.opaque(element);
    }
}
