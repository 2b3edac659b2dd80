package dev.fencing.java.program.mapping;

import dev.fencing.java.libraries.ManagedEntities;
import java.util.List;

/** Which associations an operation on an entity follows. */
public enum Cascade {
    /** Saving an entity that may have new children. */
    SAVE,
    /** Merging an entity that has no new children, so that a cascade of {@code PERSIST} finds nothing to insert. */
    MERGE,
    /** Persisting or flushing an entity that has no new children. */
    NONE,
    DELETE,
    /** Deleting with a query, which also empties the join tables that the other side of an association owns. */
    BULK_DELETE;

    /** Returns the events whose callbacks run, as the endings of the annotations' names. */
    public List<String> events() {
        return switch (this) {
            case SAVE, MERGE -> List.of("Persist", "Update");
            case NONE -> List.of("Persist");
            case DELETE -> List.of("Remove");
            case BULK_DELETE -> List.of();
        };
    }

    /** Returns the cascade of a method such as {@code save}. */
    public static Cascade of(String method) {
        return ManagedEntities.deletesInBulk(method) ? BULK_DELETE : ManagedEntities.deletes(method) ? DELETE : SAVE;
    }

    /** Returns the cascade of such a method if the entity has no new children. */
    public static Cascade withoutNewChildren(String method) {
        return ManagedEntities.deletes(method) ? of(method) : method.startsWith("persist") ? NONE : MERGE;
    }
}
