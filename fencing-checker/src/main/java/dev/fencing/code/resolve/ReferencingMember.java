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
 * The code that names something: a method, or the value of a field; neither for an initializer.
 *
 * @param field what the value is given to: those who use it are the users of all that it is made of
 */
public record ReferencingMember(ProgramIndex.Known in, Optional<Method> method, Optional<Field> field) {

    /**
     * All expressions of a type and of those inside it, each with its user. What is assigned to is not used by that.
     */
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
            Trees.forEachExpression(block, each -> given.tell(each, initializer, consumer));
        });
        for (Method method : type.methods()) {
            Given given = new Given(in, fields, Trees.variablesIn(method));
            ReferencingMember user = new ReferencingMember(in, Optional.of(method), Optional.empty());
            Trees.forEachExpression(method, given::see);
            Trees.forEachExpression(method, each -> given.tell(each, user, consumer));
        }
        type.types().forEach(inner -> forEach(new ProgramIndex.Known(in.file(), inner), consumer));
    }

    /** What one piece of code gives to the fields of its object. */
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

        void tell(Expression expression, ReferencingMember user, BiConsumer<Expression, ReferencingMember> consumer) {
            boolean variable = expression instanceof Expression.Name name && variables.contains(name.name());
            if (!variable && !targets.contains(expression)) {
                consumer.accept(expression, values.getOrDefault(expression, user));
            }
        }
    }
}
