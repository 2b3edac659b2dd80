package dev.fencing.java.values;

import dev.fencing.finding.Provenance;
import dev.fencing.java.budget.Budget;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.values.Value.Row;
import dev.fencing.java.values.Value.Sequence;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Operations on lists of bind values. Where paths disagree on a list's length, both of its ends stay known. */
public final class Sequences {

    /** A list that grows beyond this keeps only its ends, and a map only its first entries. */
    static final int MAX_SIZE = 1_024;

    private static final int MAX_NESTING = 4;

    private Sequences() {}

    public static boolean isList(Value value) {
        return value instanceof Row || value instanceof Sequence;
    }

    public static Value concat(Value first, Value second) {
        if (first instanceof Row left
                && second instanceof Row right
                && left.elements().size() + right.elements().size() <= MAX_SIZE) {
            return new Row(concat(left.elements(), right.elements()));
        }
        Sequence left = withoutObjects(first);
        Sequence right = withoutObjects(second);
        return new Sequence(
                bounded(first instanceof Row ? concat(left.front(), right.front()) : left.front()),
                bounded(second instanceof Row ? concat(right.back(), left.back()) : right.back()),
                Lattice.blur(left.any(), right.any()),
                storedInEither(left.stored(), right.stored()),
                List.of());
    }

    /** An empty list has the origin of null, and so adds nothing. */
    public static Provenance storedInEither(Provenance one, Provenance other) {
        return one.equals(Lattice.NULL) || other.equals(Lattice.NULL)
                ? Lattice.join(one, other)
                : Lattice.blur(one, other);
    }

    /** Whether a value is an array or a list of epochs, in which some elements may be null or 0. */
    public static boolean holdsEpochsWithGaps(Value value) {
        return value instanceof Sequence array && array.stored() instanceof Provenance.Claim && !value.isClaim();
    }

    private static <T> List<T> concat(List<T> one, List<T> other) {
        Budget.spend(one.size() + other.size());
        return Stream.concat(one.stream(), other.stream()).toList();
    }

    private static List<Provenance> bounded(List<Provenance> end) {
        return end.size() <= MAX_SIZE ? end : List.copyOf(end.subList(0, MAX_SIZE));
    }

    /** Returns the list after its elements have moved in an unknown way. */
    public static Value shuffled(Value list) {
        return new Sequence(List.of(), List.of(), withoutObjects(list).any(), List.of());
    }

    /** Returns the list after an unknown change. Its strings still show violations. */
    static Value unproved(Value list) {
        return list instanceof Row row
                        && Value.DeclaredText.anyOf(row.elements()).isPresent()
                ? new Row(row.elements().stream().map(Lattice::unproved).toList())
                : new Sequence(List.of(), List.of(), new Provenance.Unknown(), List.of());
    }

    /** Reduces a list to origins, which gives up the references to the objects in it. */
    public static Sequence withoutObjects(Value list) {
        return (Sequence) Mutable.replace(list.in(List.of()), of(list));
    }

    /** Returns a value as a list holds it. Only rows of bind values and statements are followed through lists. */
    public static Value asElement(Value value, Memory memory, Span at) {
        if (remainingRoom(value, MAX_SIZE, MAX_NESTING) < 0) {
            value.share();
            return asElement(new Sequence(List.of(), List.of(), new Provenance.Unknown(), List.of()), memory, at);
        }
        if (!isRow(value) && !(value instanceof Value.Prepared)) {
            value.share();
            return value.current();
        }
        Value element =
                isList(value) && value.cells().isEmpty() ? value.in(List.of(memory.allocate(value, at))) : value;
        element.cells().forEach(Variable::markElement);
        return element;
    }

    /** Subtracts the nested elements of a value from {@code room}. The result is negative if they do not fit. */
    private static int remainingRoom(Value value, int room, int levels) {
        Budget.spend(1);
        if (!(value instanceof Row row)) {
            return room;
        }
        int remaining = levels == 0 ? -1 : room;
        for (int i = 0; i < row.elements().size() && remaining >= 0; i++) {
            remaining = remainingRoom(row.elements().get(i), remaining - 1, levels - 1);
        }
        return remaining;
    }

    /** Whether a value holds the parameters of one execution. */
    public static boolean isRow(Value value) {
        return isList(value) || value instanceof Value.Keyed;
    }

    static Value join(Value one, Value other, Span at) {
        if (one instanceof Row left && other instanceof Row right) {
            if (isBatch(left) && isBatch(right)) {
                Row rows = distinctRows(concat(left.elements(), right.elements()));
                if (rows.elements().size() <= MAX_SIZE) {
                    return rows;
                }
            } else if (left.elements().size() == right.elements().size()) {
                return new Row(zip(left.elements(), right.elements(), (a, b) -> Lattice.join(a, b, at)));
            }
        }
        Sequence left = of(one);
        Sequence right = of(other);
        return new Sequence(
                zip(left.front(), right.front(), Lattice::blur),
                zip(left.back(), right.back(), Lattice::blur),
                Lattice.blur(left.any(), right.any()),
                storedInEither(left.stored(), right.stored()),
                List.of());
    }

    /** Returns a batch that refers to each object once. */
    static Row distinctRows(List<Value> rows) {
        Set<Value> unallocated = Collections.newSetFromMap(new IdentityHashMap<>());
        Set<Set<Variable>> references = new HashSet<>();
        return new Row(rows.stream()
                .filter(row -> row.cells().isEmpty() ? unallocated.add(row) : references.add(Set.copyOf(row.cells())))
                .toList());
    }

    /** Whether each element holds the values of one execution. */
    public static boolean isBatch(Row row) {
        return row.elements().stream().allMatch(Sequences::isRow);
    }

    public static Sequence of(Value list) {
        if (list instanceof Sequence sequence) {
            return sequence;
        }
        if (!(list instanceof Row row)) {
            return new Sequence(List.of(), List.of(), list.origin("a list"), List.of());
        }
        Budget.spend(row.elements().size());
        List<Provenance> front = row.elements().stream()
                .map(each -> each.origin("a list element"))
                .toList();
        List<Provenance> back = new ArrayList<>(front);
        Collections.reverse(back);
        return new Sequence(front, back, front.stream().reduce(Lattice::blur).orElse(Lattice.NULL), List.of());
    }

    /** Returns the origin of an element, given that the list has {@code size} elements. */
    static Provenance get(Sequence list, int index, int size) {
        int fromEnd = size - 1 - index;
        if (index < list.front().size() && !(list.front().get(index) instanceof Provenance.Unknown)) {
            return list.front().get(index);
        }
        return fromEnd >= 0 && fromEnd < list.back().size() ? list.back().get(fromEnd) : list.any();
    }

    private static <T> List<T> zip(List<T> one, List<T> other, BinaryOperator<T> join) {
        return IntStream.range(0, Math.min(one.size(), other.size()))
                .mapToObj(i -> join.apply(one.get(i), other.get(i)))
                .toList();
    }

    public static boolean mayHoldClaim(Value value) {
        return isList(value) && !(of(value).any() instanceof Provenance.Other);
    }

    /** Returns what a callback receives from a container of the epoch, or from the rows of a batch. */
    public static Optional<Value> element(Value container, Span at) {
        if (container.isForeign()) {
            return Optional.of(container);
        } else if (container instanceof Value.Plain plain && !plain.isClaim()) {
            return plain.passed()
                    .filter(Value.Argument::many)
                    .map(all ->
                            new Value.Plain(plain.origin()).passedAs(new Value.Argument(all.at(), all.type(), false)));
        }
        return container instanceof Row rows
                        && isBatch(rows)
                        && !rows.elements().isEmpty()
                ? Optional.of(Lattice.joinAll(rows.elements(), at).current())
                : Optional.of(container).filter(Value::isClaim);
    }

    /** Returns any number of such rows. It holds two, so that a change to one is not taken for a change to all. */
    public static Value batchOf(Value row, Memory memory, Span at) {
        return new Row(List.of(asElement(row, memory, at), asElement(row.copy(), memory, at)));
    }
}
