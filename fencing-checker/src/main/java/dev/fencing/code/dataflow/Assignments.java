package dev.fencing.code.dataflow;

import dev.fencing.code.models.jdk.ValueListModel;
import dev.fencing.code.resolve.Names;
import dev.fencing.code.resolve.ProgramIndex.KnownField;
import dev.fencing.code.state.MethodState;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.Trees;
import dev.fencing.code.value.Indexes;
import dev.fencing.code.value.Lattice;
import dev.fencing.code.value.Sequences;
import dev.fencing.code.value.Value;
import dev.fencing.code.value.Variable;
import dev.fencing.rule.Bindings.Source;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** Evaluates assignments to variables, fields and array elements. */
record Assignments(MethodState body, ExpressionEvaluator evaluator) {

    private static final int MAX_TRACKED_ELEMENTS = 256;

    Value read(Expression.Assignment assignment) {
        Optional<Variable> assigned = body.variables().find(assignment.target());
        Value before = assigned.map(Variable::value).orElseGet(Value::unknown);
        Value value = evaluator.read(assignment.value());
        boolean plain = assignment.operator().equals("=");
        Value stored = plain ? value : evaluator.opaque(assignment);
        if (assigned.isEmpty()) {
            store(assignment.target(), stored);
            Optional<KnownField> field = body.types().ownField(assignment.target());

            boolean isText =
                    field.filter(each -> Names.isTextType(each.field().type())).isPresent();
            if (isText && (plain || assignment.operator().equals("+="))) {
                evaluator.assignedFields().assign(assignment, field.get(), value);
                return value;
            }

            body.assigned().add(new MethodState.Assigned(assignment, field, stored));
            evaluator.consume(
                    value,
                    assignment.value().span(),
                    field.map(each -> each.field().name()).orElse(""));
            if (!(assignment.target() instanceof Expression.Element && ValueListModel.isRow(value))) {
                new Escapes(body).share(value, assignment.span());
            }
            return stored;
        }
        Variable variable = assigned.get();
        evaluator.closures().remember(variable, assignment.value());
        body.assigned().add(new MethodState.Assigned(assignment, Optional.empty(), stored));
        if (plain) {
            variable.set(evaluator.kept(value, variable));

            return variable.value();
        }
        boolean isText = Value.DeclaredText.textOf(before).isPresent()
                || Value.DeclaredText.textOf(value).isPresent();
        Value result = assignment.operator().equals("+=") && isText
                ? new Value.Text(evaluator
                        .text(before, assignment.target().span())
                        .then(evaluator.text(value, assignment.value().span())))
                : evaluator.opaque(assignment);
        variable.set(result);

        return result;
    }

    /** Evaluates {@code i++} and {@code ++i} for a known number, which is often a parameter index. */
    Optional<Value> counted(Expression.Operation operation) {
        boolean after = operation.operator().equals("x++");
        if ((!after && !operation.operator().equals("++x"))
                || !(operation.operands().get(0) instanceof Expression.Name name)) {
            return Optional.empty();
        }
        Optional<Variable> variable = body.variables().find(name);
        Optional<Integer> number = variable.map(Variable::value).flatMap(Value::number);
        if (number.isEmpty()) {
            return Optional.empty();
        }
        Value before = Value.number(number.get());
        Value next = Value.number(number.get() + 1);
        variable.get().read();
        variable.get().set(next);
        return Optional.of(after ? before : next);
    }

    /** Stores a value in a local variable, a field of a tracked object or an array element. */
    void store(Expression target, Value value) {
        new Beans(body, evaluator)
                .owner(target)
                .ifPresent(object -> object.put(Trees.nameOf(target), evaluator.bound(value, target.span())));
        body.variables().find(target).ifPresent(variable -> variable.set(value));
        if (target instanceof Expression.Element element) {
            Value array = evaluator.read(element.array());
            Optional<Integer> index = evaluator.read(element.index()).number().filter(at -> at < MAX_TRACKED_ELEMENTS);
            Value stored = ValueListModel.isRow(value)
                    ? value
                    : new Value.Plain(value.origin(evaluator.written(element.span())));
            if (array instanceof Value.Row && ValueListModel.isRow(value)) {
                array.update(Sequences.concat(array, new Value.Row(List.of(value))));
            } else if (array instanceof Value.Row row && index.isPresent()) {
                List<Value> elements = new ArrayList<>(row.elements());
                elements.addAll(Collections.nCopies(
                        Math.max(0, index.get() + 1 - elements.size()), Value.other("an unassigned element")));
                elements.set(index.get(), stored);
                array.update(new Value.Row(elements));
            } else {
                Value.Sequence before = Sequences.of(array);
                List<Source> untouched = before.front().stream()
                        .limit(Indexes.lowest(element.index()))
                        .toList();
                Value changed = array.update(new Value.Sequence(
                        untouched, List.of(), Lattice.blur(before.any(), stored.origin("")), List.of()));
                if (array.cells().isEmpty()) {
                    store(element.array(), changed);
                }
            }
        }
    }
}
