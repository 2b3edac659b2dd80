package dev.fencing.java.budget;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The queue of a breadth-first search. A loop over it also visits the nodes that its body adds, and each node only
 * once, so that a cycle cannot keep it running.
 */
public final class Worklist<T> implements Iterable<T> {

    private final Deque<T> pending = new ArrayDeque<>();
    private final Predicate<T> isNew;

    private Worklist(Collection<T> start, Predicate<T> isNew) {
        this.isNew = isNew;
        start.forEach(this::add);
    }

    public static <T> Worklist<T> of(Collection<T> start) {
        return new Worklist<>(start, new HashSet<T>()::add);
    }

    /** Compares nodes by the identity of a key, because the hash code of a syntax tree reads all of it. */
    public static <T> Worklist<T> byIdentity(T start, Function<T, ?> key) {
        Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        return new Worklist<>(List.of(start), node -> seen.add(key.apply(node)));
    }

    /** Returns some nodes and all that they lead to, the nearest first. */
    public static <T> Set<T> closure(Collection<T> start, Function<T, Stream<T>> successors) {
        Set<T> found = new LinkedHashSet<>();
        Worklist<T> search = new Worklist<>(start, found::add);
        search.forEach(node -> successors.apply(node).forEach(search::add));
        return found;
    }

    public void add(T node) {
        if (isNew.test(node)) {
            pending.add(node);
        }
    }

    @Override
    public Iterator<T> iterator() {
        return new Iterator<>() {
            @Override
            public boolean hasNext() {
                return !pending.isEmpty();
            }

            @Override
            public T next() {
                return pending.remove();
            }
        };
    }
}
