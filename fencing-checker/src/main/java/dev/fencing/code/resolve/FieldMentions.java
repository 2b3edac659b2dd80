package dev.fencing.code.resolve;

import dev.fencing.code.resolve.ProgramIndex.KnownField;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.Expression.Assignment;
import dev.fencing.code.tree.Field;
import dev.fencing.code.tree.Method;
import dev.fencing.code.tree.Span;
import dev.fencing.code.tree.Trees;
import dev.fencing.code.tree.TypeDeclaration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Finds the reads and assignments of private fields. */
public final class FieldMentions {

    private final Set<String> fields = new HashSet<>();
    private final Map<String, Set<Span>> assigned = new HashMap<>();
    private final Map<String, Integer> read = new HashMap<>();
    private final Set<String> ofOthers = new HashSet<>();

    public FieldMentions(Collection<KnownField> fields) {
        for (KnownField field : fields) {
            this.fields.add(field.qualifiedName());
            assigned.put(field.field().name(), new HashSet<>());
        }
    }

    public void see(TypeDeclaration type) {
        see(type, Map.of());
    }

    /** @param around the fields that can be called by their names alone, qualified */
    private void see(TypeDeclaration type, Map<String, String> around) {
        Map<String, String> scope = new HashMap<>(around);
        for (Field field : type.fields()) {
            String qualified = type.qualifiedName() + "." + field.name();
            if (fields.contains(qualified)) {
                scope.put(field.name(), qualified);
            } else {
                scope.remove(field.name());
            }
        }
        for (Field field : type.fields()) {
            field.initializer().ifPresent(value -> Trees.forEachExpression(value, each -> see(each, scope, Set.of())));
        }
        type.initializers().forEach(block -> Trees.forEachExpression(block, each -> see(each, scope, Set.of())));
        for (Method method : type.methods()) {
            Set<String> variables = scope.isEmpty() ? Set.of() : Trees.variablesIn(method);
            Trees.forEachExpression(method, each -> see(each, scope, variables));
        }
        type.types().forEach(inner -> see(inner, scope));
    }

    private void see(Expression expression, Map<String, String> scope, Set<String> variables) {
        if (expression instanceof Assignment assignment) {
            name(assignment.target()).map(assigned::get).ifPresent(places -> places.add(assignment.span()));
            count(assignment.target(), scope, variables, -1);
            return;
        }
        count(expression, scope, variables, 1);
        if (expression instanceof Expression.Select select && !Trees.isThis(select.target())) {
            ofOthers.add(select.name());
        }
    }

    /** Counts what reads a field: where there is a variable of its name, that name alone is not the field. */
    private void count(Expression expression, Map<String, String> scope, Set<String> variables, int times) {
        boolean variable = expression instanceof Expression.Name name && variables.contains(name.name());
        if (!variable) {
            name(expression).map(scope::get).ifPresent(field -> read.merge(field, times, Integer::sum));
        }
    }

    private static Optional<String> name(Expression expression) {
        if (expression instanceof Expression.Name name) {
            return Optional.of(name.name());
        }
        return expression instanceof Expression.Select select ? Optional.of(select.name()) : Optional.empty();
    }

    /** Whether a field is read somewhere, and nowhere as the field of another object. */
    public boolean areAllOfThis(KnownField field) {
        return read.getOrDefault(field.qualifiedName(), 0) > 0
                && !ofOthers.contains(field.field().name());
    }

    /** The assignments to what is called as a field is. */
    public Set<Span> assignments(KnownField field) {
        return assigned.getOrDefault(field.field().name(), Set.of());
    }

    /** Whether code assigns to what is called as one of the fields is. */
    public boolean isAssigned(Consumer<Consumer<Expression>> walk) {
        boolean[] found = new boolean[1];
        walk.accept(each -> found[0] |= each instanceof Assignment assignment
                && name(assignment.target()).filter(assigned::containsKey).isPresent());
        return found[0];
    }
}
