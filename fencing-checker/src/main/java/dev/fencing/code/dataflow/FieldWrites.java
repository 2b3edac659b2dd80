package dev.fencing.code.dataflow;

import dev.fencing.code.resolve.ProgramIndex;
import dev.fencing.code.resolve.ProgramIndex.Known;
import dev.fencing.code.state.MethodState.Assigned;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.Field;
import dev.fencing.code.tree.SourceFile;
import dev.fencing.code.tree.Span;
import dev.fencing.code.tree.Trees;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Finds and evaluates the assignments to the fields of one file. Assignments are matched by name, which finds too many
 * rather than too few.
 */
final class FieldWrites {

    private final Map<String, List<Span>> writes = new HashMap<>();
    private final Set<String> onOtherObjects = new HashSet<>();

    private FieldWrites(SourceFile file) {

        Trees.forEachExpression(file, each -> {
            if (each instanceof Expression.Select select && !Trees.isThis(select.target())) {
                onOtherObjects.add(select.name());
            }
            target(each)
                    .ifPresent(target -> writes.computeIfAbsent(Trees.nameOf(target), name -> new ArrayList<>())
                            .add(each.span()));
        });
    }

    static FieldWrites of(ProgramIndex module, SourceFile file) {
        return module.shared(FieldWrites.class, file.path(), () -> new FieldWrites(file));
    }

    List<Span> to(Field field) {
        return writes.getOrDefault(field.name(), List.of());
    }

    boolean isUsedOnOtherObjects(Field field) {
        return onOtherObjects.contains(field.name());
    }

    /** Returns the assignments in the initializer blocks of a type. */
    static List<Assigned> inInitializers(ProgramIndex module, Known in) {
        ExpressionEvaluator evaluator = new FieldValues(module).evaluator(in);
        in.type().initializers().forEach(evaluator.code()::initializer);
        return evaluator.body().assigned();
    }

    /** Returns what an assignment, increment or decrement changes. */
    static Optional<Expression> target(Expression expression) {
        if (expression instanceof Expression.Operation step
                && (step.operator().contains("++") || step.operator().contains("--"))) {
            return step.operands().stream().findFirst();
        }
        return expression instanceof Expression.Assignment assignment
                ? Optional.of(assignment.target())
                : Optional.empty();
    }
}
