package dev.fencing.java.values;

import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.syntax.tree.Trees;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/** The variables that exist at the point being evaluated. Each method, lambda and local class opens a frame. */
public final class VariableScopes {
    private record Declared(Object declaration, Variable variable) {}

    private final Memory memory;
    private final Function<Expression, Optional<Object>> declarations;
    private final IdentityHashMap<Object, Variable> latest = new IdentityHashMap<>();
    private final Deque<List<Declared>> frames = new ArrayDeque<>();

    /** {@code declarations} resolves a name to the node that declares it. */
    public VariableScopes(Memory memory, Function<Expression, Optional<Object>> declarations) {
        this.memory = memory;
        this.declarations = declarations;
    }

    public void open() {
        frames.push(new ArrayList<>());
    }

    /** Ends the innermost frame, passing each of its variables to {@code last} before its value is dropped. */
    public void close(Consumer<Variable> last) {
        for (Declared each : frames.pop()) {
            last.accept(each.variable());
            latest.remove(each.declaration());
            memory.restore(memory.store().without(each.variable()));
        }
    }

    /** Creates an unassigned variable of a qualified type. */
    public Variable declare(Object declaration, String name, String type, Span at) {
        Variable variable = Variable.local(memory, name, type, at);
        latest.put(declaration, variable);
        frames.element().add(new Declared(declaration, variable));
        return variable;
    }

    public Optional<Variable> declaredBy(Object declaration) {
        return Optional.ofNullable(latest.get(declaration));
    }

    /** Returns the variable that an expression names. */
    public Optional<Variable> find(Expression expression) {
        return latest.isEmpty()
                ? Optional.empty()
                : declarations.apply(expression).map(latest::get);
    }

    /** Returns the existing variables that some code names. */
    public Stream<Variable> usedIn(Object code) {
        return Trees.find(code, Expression.Name.class).flatMap(name -> find(name).stream());
    }

    /** Returns the value of the variable that an expression names, and an unknown value for any other expression. */
    public Value valueOf(Expression expression) {
        return find(expression).map(Variable::value).orElseGet(Value::unknown);
    }
}
