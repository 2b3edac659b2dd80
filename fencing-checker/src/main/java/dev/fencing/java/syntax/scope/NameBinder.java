package dev.fencing.java.syntax.scope;

import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Field;
import dev.fencing.java.syntax.tree.Method;
import dev.fencing.java.syntax.tree.Statement;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.java.syntax.tree.TypeDeclaration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Walks a tree in source order, without recursion, and binds each name to its declaration. */
final class NameBinder {
    /**
     * The surroundings of a node.
     *
     * @param function the innermost method, lambda or method reference
     * @param store the outermost assignment to a field
     */
    record Context(@Nullable Object parent, @Nullable Object function, Expression.@Nullable Assignment store) {
        static final Context ROOT = new Context(null, null, null);
    }

    private record Visit(Object node, Context context) {}

    /** Marks the end of a scope, at whose start so many names were declared. */
    private record Close(int names) {}

    private record Shadowed(String name, @Nullable LocalVariable variable) {}

    final List<Object> nodes = new ArrayList<>();
    final List<LocalVariable> variables = new ArrayList<>();
    final IdentityHashMap<Object, Context> contexts = new IdentityHashMap<>();

    /** The variable of each declaration and of each use. */
    final IdentityHashMap<Object, LocalVariable> bindings = new IdentityHashMap<>();

    private final Map<String, @Nullable LocalVariable> visible = new HashMap<>();
    private final Deque<Shadowed> shadowed = new ArrayDeque<>();
    private final Deque<Object> pending = new ArrayDeque<>();

    NameBinder(List<?> roots) {
        schedule(roots, Context.ROOT);
        while (!pending.isEmpty()) {
            Object next = pending.pop();
            if (next instanceof Visit visit) {
                visit(visit.node(), visit.context());
            } else if (next instanceof LocalVariable variable) {
                declare(variable);
            } else {
                while (shadowed.size() > ((Close) next).names()) {
                    Shadowed outer = shadowed.pop();
                    visible.put(outer.name(), outer.variable());
                }
            }
        }
    }

    private void visit(Object node, Context context) {
        nodes.add(node);
        contexts.putIfAbsent(node, context);
        LocalVariable used = find(node);
        if (used != null) {
            bindings.put(node, used);
        }
        if (opensScope(node)) {
            pending.push(new Close(shadowed.size()));
        }
        if (!(node instanceof Field)) {
            // A variable is declared after its initializer, so that no value is defined by itself.
            LocalVariable.of(node, context.parent())
                    .ifPresent(node instanceof Statement.Local ? pending::push : this::declare);
        }
        schedule(
                Trees.children(node),
                new Context(
                        node,
                        node instanceof Method || node instanceof Expression.Lambda ? node : context.function(),
                        context.store() == null
                                        && node instanceof Expression.Assignment store
                                        && find(store.target()) == null
                                ? store
                                : context.store()));
    }

    private void schedule(List<?> children, Context context) {
        for (int i = children.size() - 1; i >= 0; i--) {
            pending.push(new Visit(children.get(i), context));
            if (children.get(i) instanceof Field field) {
                LocalVariable.of(field, null).ifPresent(this::declare);
            }
        }
    }

    private @Nullable LocalVariable find(Object node) {
        if (node instanceof Expression.Select select
                && select.target() instanceof Expression.Name self
                && Trees.isThis(self)) {
            return visible.get("this." + select.name());
        }
        return node instanceof Expression.Name name ? visible.get(name.name()) : null;
    }

    private void declare(LocalVariable variable) {
        variables.add(variable);
        bindings.put(variable.declaration(), variable);
        shadowed.push(new Shadowed(variable.name(), visible.put(variable.name(), variable)));
        if (variable.declaration() instanceof Field) {
            String qualified = "this." + variable.name();
            shadowed.push(new Shadowed(qualified, visible.put(qualified, variable)));
        }
    }

    private static boolean opensScope(Object node) {
        if (node instanceof Statement.If branch) {
            // A pattern variable outlives an if that is left when the pattern does not match.
            return branch.otherwise().isEmpty()
                    && !(branch.condition() instanceof Expression.Operation test
                            && (test.operator().equals("!") || test.operator().equals("||")));
        }
        return node instanceof Statement.Case clause
                ? clause.arrow()
                : (node instanceof Statement && !(node instanceof Statement.Local))
                        || node instanceof Statement.Catch
                        || node instanceof Method
                        || node instanceof TypeDeclaration
                        || node instanceof Expression.Lambda
                        || node instanceof Expression.Switch;
    }
}
