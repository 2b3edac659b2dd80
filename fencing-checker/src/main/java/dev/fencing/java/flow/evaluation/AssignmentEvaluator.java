package dev.fencing.java.flow.evaluation;

import dev.fencing.finding.Provenance;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex.KnownField;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.java.values.Indexes;
import dev.fencing.java.values.Lattice;
import dev.fencing.java.values.Sequences;
import dev.fencing.java.values.Value;
import dev.fencing.java.values.Variable;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** Evaluates assignments to variables, fields and array elements. */
record AssignmentEvaluator(MethodState body, ExpressionEvaluator evaluator) {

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
            if (!(assignment.target() instanceof Expression.Element)) {
                value.share();
            }
            if (isText && (plain || assignment.operator().equals("+="))) {
                evaluator.assignedFields().assign(assignment, field.get(), value);
                return value;
            }

            body.assigned().add(new MethodState.Assigned(assignment, field, stored));
            evaluator.consume(
                    value,
                    assignment.value().span(),
                    field.map(each -> each.field().name()).orElse(""));
            return Sequences.isList(stored) ? Value.unknown() : stored;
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
        new TrackedBeans(body, evaluator)
                .owner(target)
                .ifPresent(object -> new BeanProperties(body.module())
                        .store(object, Trees.nameOf(target), evaluator.bound(value, target.span()), true));
        body.variables().find(target).ifPresent(variable -> variable.set(value));
        if (target instanceof Expression.Element element) {
            Value array = evaluator.read(element.array());
            Optional<Integer> index = evaluator.read(element.index()).number().filter(at -> at < MAX_TRACKED_ELEMENTS);
            if (array instanceof Value.Row rows
                    && Sequences.isRow(value)
                    && !array.cells().isEmpty()
                    && (index.isEmpty() || Sequences.isBatch(rows))) {
                array.update(Sequences.concat(
                        array, new Value.Row(List.of(Sequences.asElement(value, body.memory(), target.span())))));
                return;
            }
            value.share();
            Value stored = new Value.Plain(evaluator.origin(value, element));
            if (array instanceof Value.Row row && index.isPresent()) {
                array.update(
                        new Value.Row(with(row.elements(), index.get(), stored, Value.other("an unassigned element"))));
            } else {
                Value.Sequence before = Sequences.withoutObjects(array);
                List<Provenance> front = index.isPresent() && !array.cells().isEmpty()
                        ? with(before.front(), index.get(), stored.origin(""), new Provenance.Unknown())
                        : before.front().stream()
                                .limit(Indexes.lowest(element.index()))
                                .toList();
                Value changed = array.update(new Value.Sequence(
                        front,
                        List.of(),
                        Lattice.blur(before.any(), stored.origin("")),
                        Sequences.storedInEither(before.stored(), stored.origin("")),
                        List.of()));
                if (array.cells().isEmpty()) {
                    store(element.array(), changed);
                }
            }
        }
    }

    private static <T> List<T> with(List<T> list, int index, T element, T padding) {
        List<T> elements = new ArrayList<>(list);
        elements.addAll(Collections.nCopies(Math.max(0, index + 1 - list.size()), padding));
        elements.set(index, element);
        return elements;
    }
}
