package dev.fencing.java.values;

import dev.fencing.java.budget.Budget;
import dev.fencing.java.values.strings.Expansion;
import dev.fencing.java.values.strings.TextExpression;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Computes the store at the head of one loop, so that the iteration terminates. {@link LoopHeap} keeps the number of
 * cells finite, and each of them can change only finitely often.
 */
public final class Widening {
    /** A string that is still changing after this many passes is marked as incomplete. */
    private static final int MAX_STRING_PASSES = 4;

    /** Statements and their parts have no equality. Two passes show how those of different iterations combine. */
    private static final int STATEMENT_PASSES = 2;

    private final Memory memory;
    private final LoopHeap heap;
    private int lastOfFirstPass;
    private int pass;
    private boolean changed;

    /** Starts a loop, before its first iteration allocates anything. */
    public Widening(Memory memory) {
        this.memory = memory;
        this.heap = new LoopHeap(memory);
    }

    /** Returns the store for the next pass, or nothing if the previous one covers another iteration. */
    public Optional<Store> next(Store previous, Store afterIteration) {
        if (++pass == 1) {
            lastOfFirstPass = memory.lastId();
        }
        Store joined = previous.merge(afterIteration, Widening::join);
        Store folded = heap.fold(joined, previous.differences(joined));
        changed = heap.hasWeakened();
        Store next = folded;
        for (Variable variable : previous.differences(folded)) {
            Optional<Value> before = previous.get(variable);
            Optional<Value> after = folded.get(variable);
            // Later passes repeat the cells in which the statements of the first one keep their state.
            boolean compared = heap.outlivesIteration(variable) || variable.id <= lastOfFirstPass;
            if (compared && before.isPresent() && after.isPresent()) {
                next = next.with(variable, widen(before.get(), after.get()));
            }
        }
        return changed ? Optional.of(next) : Optional.empty();
    }

    /** Leaves a string as the iteration left it, because widening needs to see what was appended. */
    private static Value join(Value previous, Value next, Variable variable) {
        return areStrings(previous, next) ? next : Lattice.join(previous, next, variable.declared());
    }

    private static boolean areStrings(Value previous, Value next) {
        return previous.cells().isEmpty()
                && next.cells().isEmpty()
                && ((previous instanceof Value.Text
                                && Value.DeclaredText.textOf(next).isPresent())
                        || (previous instanceof Value.StringList before
                                && next instanceof Value.StringList after
                                && before.around().equals(after.around())));
    }

    private Value widen(Value previous, Value next) {
        if (areStrings(previous, next)) {
            return previous instanceof Value.StringList list
                    ? new Value.StringList(
                            widen(list.text(), ((Value.StringList) next).text()), List.of(), list.around())
                    : new Value.Text(widen(
                            ((Value.Text) previous).text(),
                            Value.DeclaredText.textOf(next).orElseThrow()));
        }
        // A later iteration may execute a builder with the steps of this one.
        changed |= pass == 1 && next instanceof Value.Definite;
        changed |= !shape(previous, pass - 1).equals(shape(next, pass));
        return next;
    }

    private TextExpression widen(TextExpression previous, TextExpression next) {
        if (pass > MAX_STRING_PASSES
                && previous instanceof TextExpression.Joined marked
                && marked.right() instanceof TextExpression.Incomplete) {
            return previous;
        }
        Optional<TextExpression> appended = TextExpression.growth(previous, next);
        if (appended.filter(TextExpression.Nothing.class::isInstance).isPresent()
                || (appended.isEmpty() && covers(previous, next))) {
            return previous;
        }
        TextExpression widened = appended.map(part -> previous.then(new TextExpression.Repeated(part)))
                .orElseGet(() -> TextExpression.either(previous, next));
        if (pass > 1
                && appended.isPresent()
                && previous instanceof TextExpression.Joined joined
                && joined.right() instanceof TextExpression.Repeated loop) {
            if (covers(loop.part(), appended.get())) {
                return previous;
            }
            widened =
                    joined.left().then(new TextExpression.Repeated(TextExpression.either(loop.part(), appended.get())));
        }
        changed = true;
        return pass < MAX_STRING_PASSES ? widened : new TextExpression.Joined(widened, new TextExpression.Incomplete());
    }

    private static boolean covers(TextExpression known, TextExpression other) {
        return Expansion.allStrings(known)
                .map(strings ->
                        Expansion.allStrings(other).filter(strings::containsAll).isPresent())
                .orElse(true);
    }

    /** Returns what a pass must leave unchanged about a value. There are finitely many shapes. */
    private Object shape(Value value, int passes) {
        Budget.spend(1 + value.cells().size());
        if (!value.cells().isEmpty()) {
            // Each read of a constant map allocates it again, in the memory of its initializer.
            return value.cells().stream()
                    .map(cell -> cell.memory == memory ? cell : cell.origin())
                    .collect(Collectors.toSet());
        } else if (value instanceof Value.Row row) {
            Stream<Object> elements = row.elements().stream().map(each -> shape(each, passes));
            return Sequences.isBatch(row) ? List.of(elements.collect(Collectors.toSet())) : elements.toList();
        } else if (value instanceof Value.Contents held) {
            return held.entries().signature();
        } else if (value instanceof Value.Plain || value instanceof Value.Definite || value instanceof Value.Sequence) {
            return value;
        }
        return List.of(value.getClass(), Math.min(passes, STATEMENT_PASSES));
    }
}
