package dev.fencing.code.resolve;

import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.Field;
import dev.fencing.code.tree.Method;
import dev.fencing.code.tree.Trees;
import dev.fencing.code.tree.TypeDeclaration;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;

/**
 * The method, field or initializer block that contains a reference.
 *
 * @param field the field that the expression is assigned to; its users count as users of the expression
 */
public record ReferencingMember(ProgramIndex.Known in, Optional<Method> method, Optional<Field> field) {

    /** Visits the expressions of a type and its member types, except assignment targets. */
    public static void forEach(ProgramIndex.Known in, BiConsumer<Expression, ReferencingMember> consumer) {
        TypeDeclaration type = in.type();
        for (Field field : type.fields()) {
            ReferencingMember user = new ReferencingMember(in, Optional.empty(), Optional.of(field));
            field.initializer().ifPresent(value -> Trees.forEachExpression(value, each -> consumer.accept(each, user)));
        }
        Map<String, Field> fields = new HashMap<>();
        type.fields().forEach(field -> fields.put(field.name(), field));
        ReferencingMember initializer = new ReferencingMember(in, Optional.empty(), Optional.empty());
        type.initializers().forEach(block -> {
            Given given = new Given(in, fields, Set.of());
            Trees.forEachExpression(block, given::see);
            Trees.forEachExpression(block, each -> given.visit(each, initializer, consumer));
        });
        for (Method method : type.methods()) {
            Given given = new Given(in, fields, Trees.variablesIn(method));
            ReferencingMember user = new ReferencingMember(in, Optional.of(method), Optional.empty());
            Trees.forEachExpression(method, given::see);
            Trees.forEachExpression(method, each -> given.visit(each, user, consumer));
        }
        type.types().forEach(inner -> forEach(new ProgramIndex.Known(in.file(), inner), consumer));
    }

    /** The assignments to fields in one member. */
    private record Given(
            ProgramIndex.Known in,
            Map<String, Field> fields,
            Set<String> variables,
            Map<Expression, ReferencingMember> values,
            Set<Expression> targets) {

        Given(ProgramIndex.Known in, Map<String, Field> fields, Set<String> variables) {
            this(in, fields, variables, new IdentityHashMap<>(), Collections.newSetFromMap(new IdentityHashMap<>()));
        }

        void see(Expression expression) {
            if (expression instanceof Expression.Assignment assignment && !values.containsKey(assignment)) {
                field(assignment.target()).ifPresent(field -> {
                    targets.add(assignment.target());
                    ReferencingMember user = new ReferencingMember(in, Optional.empty(), Optional.of(field));
                    Trees.forEachExpression(assignment.value(), each -> values.put(each, user));
                });
            }
        }

        private Optional<Field> field(Expression target) {
            if (target instanceof Expression.Select select && Trees.isThis(select.target())) {
                return Optional.ofNullable(fields.get(select.name()));
            }
            return target instanceof Expression.Name name && !variables.contains(name.name())
                    ? Optional.ofNullable(fields.get(name.name()))
                    : Optional.empty();
        }

        void visit(Expression expression, ReferencingMember user, BiConsumer<Expression, ReferencingMember> consumer) {
            boolean variable = expression instanceof Expression.Name name && variables.contains(name.name());
            if (!variable && !targets.contains(expression)) {
                consumer.accept(expression, values.getOrDefault(expression, user));
            }
        }
    }
}
