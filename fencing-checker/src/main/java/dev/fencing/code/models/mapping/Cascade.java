package dev.fencing.code.models.mapping;

import dev.fencing.code.library.ManagedEntities;

/** Which associations an operation on an entity follows. */
public enum Cascade {
    /** Saving an entity that may have new children. */
    SAVE,
    /** Merging an entity that has no new children, so that a cascade of {@code PERSIST} finds nothing to insert. */
    MERGE,
    /** Persisting or flushing an entity that has no new children. */
    NONE,
    DELETE;

    /** Returns the cascade of a method such as {@code save}. */
    public static Cascade of(String method) {
        return ManagedEntities.deletes(method) ? DELETE : SAVE;
    }

    /** Returns the cascade of such a method if the entity has no new children. */
    public static Cascade withoutNewChildren(String method) {
        return ManagedEntities.deletes(method) ? DELETE : method.startsWith("persist") ? NONE : MERGE;
    }
}
