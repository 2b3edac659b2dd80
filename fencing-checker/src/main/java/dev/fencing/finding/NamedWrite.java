package dev.fencing.finding;

import java.util.Set;

/**
 * A write outside the Java sources that code can run by a name.
 *
 * @param finding what is reported at the statement if no code is found to run it
 * @param text the text of its file
 * @param allowed whether an allowance, an exclusion or a severity has accepted that finding
 */
public record NamedWrite(Set<Name> names, Finding finding, String text, boolean allowed) {

    /** What a name stands for. */
    public enum Kind {
        MAPPER_STATEMENT,
        ROUTINE,
        PROPERTY,
        SCRIPT
    }

    /** A statement's id, a routine's name, a property's key or a script's path. */
    public record Name(Kind kind, String text) {}
}
