package dev.fencing.code.tree;

import java.util.List;

/**
 * A type variable that a class or a method declares: {@code R extends CrudRepository<T, Long>}.
 *
 * <p>Released API: keep its name, package and public members.
 */
public record TypeParameter(String name, List<WrittenType> bounds) {

    public TypeParameter {
        bounds = List.copyOf(bounds);
    }
}
