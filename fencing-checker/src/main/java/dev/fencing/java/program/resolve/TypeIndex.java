package dev.fencing.java.program.resolve;

import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds the elements of a list whose type may be a subtype or supertype of another, without a comparison with each. It
 * goes by simple names, so it may find too many, and the caller must still test those that it finds.
 */
public final class TypeIndex {
    private final ProgramIndex module;
    private final BitSet ofAnyType = new BitSet();
    private final Map<String, BitSet> byType = new HashMap<>();
    private final Map<String, BitSet> bySupertype = new HashMap<>();

    public TypeIndex(ProgramIndex module) {
        this.module = module;
    }

    /** Gives the element at a position a type. It may have several. */
    public void add(int position, String type) {
        byType.computeIfAbsent(Names.simple(type), key -> new BitSet()).set(position);
        for (String supertype : module.withSupertypes(type)) {
            bySupertype
                    .computeIfAbsent(Names.simple(supertype), key -> new BitSet())
                    .set(position);
        }
    }

    /** Adds an element that every search finds. */
    public void addUnknown(int position) {
        ofAnyType.set(position);
    }

    /** Returns the positions of the elements that may be related to a type, in a set that the caller may change. */
    public BitSet related(String type) {
        BitSet none = new BitSet();
        BitSet found = (BitSet) ofAnyType.clone();
        found.or(bySupertype.getOrDefault(Names.simple(type), none));
        for (String supertype : module.withSupertypes(type)) {
            found.or(byType.getOrDefault(Names.simple(supertype), none));
        }
        return found;
    }

    /** Returns the elements at some positions, in their order. */
    public static <T> List<T> select(List<T> elements, BitSet positions) {
        return positions.cardinality() == elements.size()
                ? elements
                : positions.stream().mapToObj(elements::get).toList();
    }
}
