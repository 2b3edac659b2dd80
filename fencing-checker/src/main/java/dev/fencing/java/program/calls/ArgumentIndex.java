package dev.fencing.java.program.calls;

import dev.fencing.java.program.resolve.StaticType;
import dev.fencing.java.program.resolve.TypeIndex;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Pairs the calls of a generic type with its implementations: a {@code Crud<Order>} finds the classes that implement
 * {@code Crud<Order>}, or the other way round. It leaves out only what {@link ReceiverTypes#hasOtherArguments} rules
 * out, and may find more.
 */
public final class ArgumentIndex<T> {
    private final CallGraph graph;
    private final List<T> elements;
    private final Function<T, List<StaticType>> argumentsOf;
    private final Map<Integer, TypeIndex> byPosition = new HashMap<>();

    public ArgumentIndex(CallGraph graph, List<T> elements, Function<T, List<StaticType>> argumentsOf) {
        this.graph = graph;
        this.elements = elements;
        this.argumentsOf = argumentsOf;
    }

    /** Returns the elements whose type arguments may fit these, in their order. */
    public List<T> candidates(List<StaticType> arguments) {
        BitSet found = new BitSet();
        found.set(0, elements.size());
        for (int i = 0; i < arguments.size(); i++) {
            if (new ReceiverTypes(graph).isDefinite(arguments.get(i))) {
                found.and(byPosition
                        .computeIfAbsent(i, this::index)
                        .related(arguments.get(i).name()));
            }
        }
        return TypeIndex.select(elements, found);
    }

    private TypeIndex index(int position) {
        TypeIndex index = new TypeIndex(graph.module());
        for (int i = 0; i < elements.size(); i++) {
            List<StaticType> arguments = argumentsOf.apply(elements.get(i));
            if (position < arguments.size() && new ReceiverTypes(graph).isDefinite(arguments.get(position))) {
                index.add(i, arguments.get(position).name());
            } else {
                index.addUnknown(i);
            }
        }
        return index;
    }
}
