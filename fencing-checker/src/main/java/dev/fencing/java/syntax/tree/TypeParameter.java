package dev.fencing.java.syntax.tree;

import java.util.List;

/** A type variable that a class or a method declares: {@code R extends CrudRepository<T, Long>}. */
public record TypeParameter(String name, List<WrittenType> bounds) {

    public TypeParameter {
        bounds = List.copyOf(bounds);
    }
}
