package dev.fencing.java.jobs.paths;

import java.util.List;
import java.util.OptionalInt;

/**
 * The class of a written object, as long as only the callers can tell it. Take {@code Store<T>.remove(T row)}: its
 * variable is {@code Store#T}, its parameter is the first, and the table is written if that is one of the entities.
 *
 * @param entities the qualified names of the entities that make it a write of the table, in order
 * @param variable the type variable of the object, or empty
 * @param parameter the position of the parameter that holds the object, if one does
 * @param ofChildren whether the write is a cascade that only inserts new children of the object
 * @param unchecked whether the rules for a write of an entity are still to be applied, at the call that tells the class
 */
public record OpenType(
        List<String> entities, String variable, OptionalInt parameter, boolean ofChildren, boolean unchecked) {

    public OpenType {
        entities = entities.stream().distinct().sorted().toList();
    }

    /** Whether no caller can tell the class either. */
    public boolean isUnknown() {
        return variable.isEmpty() && parameter.isEmpty();
    }

    public OpenType unchecked(boolean value) {
        return new OpenType(entities, variable, parameter, ofChildren, value);
    }

    public OpenType ofChildren(boolean value) {
        return new OpenType(entities, variable, parameter, value, unchecked);
    }
}
