package dev.fencing.code.value;

import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.Span;
import dev.fencing.code.tree.WrittenType;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Resolves names to the variables in scope. Each method, lambda and local class opens a frame. */
public final class Variables {

    private record Declaration(Variable variable, int node, int scopeEnd) {}

    private static final class Frame {
        final Map<String, Declaration> latest = new HashMap<>();
        final List<Variable> all = new ArrayList<>();
        int node;
        int scopeEnd = Integer.MAX_VALUE;
    }

    private final Memory memory;
    private final Deque<Frame> frames = new ArrayDeque<>();

    public Variables(Memory memory) {
        this.memory = memory;
    }

    public Memory memory() {
        return memory;
    }

    public void open() {
        frames.push(new Frame());
    }

    /** Ends the innermost frame, passing each of its variables to {@code last} before its value is dropped. */
    public void close(Consumer<Variable> last) {
        for (Variable variable : frames.pop().all) {
            last.accept(variable);
            memory.restore(memory.store().without(variable));
        }
    }

    /** Moves to a node of the graph. What it declares is visible up to the node {@code scopeEnd}. */
    public void moveTo(int node, int scopeEnd) {
        frames.element().node = node;
        frames.element().scopeEnd = scopeEnd;
    }

    /** Declares an unassigned variable of a qualified type at the current node. */
    public Variable declare(String name, String type, List<String> arguments, Span at) {
        Variable variable = new Variable(memory, name, new WrittenType(type, arguments), at, Optional.empty());
        Frame frame = frames.element();
        frame.latest.put(name, new Declaration(variable, frame.node, frame.scopeEnd));
        frame.all.add(variable);
        return variable;
    }

    public Optional<Variable> find(String name) {
        for (Frame frame : frames) {
            Declaration found = frame.latest.get(name);
            if (found != null && found.node() <= frame.node && frame.node < found.scopeEnd()) {
                return Optional.of(found.variable());
            }
        }
        return Optional.empty();
    }

    /** Returns the variable that an expression names. */
    public Optional<Variable> find(Expression expression) {
        return expression instanceof Expression.Name name ? find(name.name()) : Optional.empty();
    }
}
