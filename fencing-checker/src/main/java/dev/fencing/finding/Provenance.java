package dev.fencing.finding;

import java.util.Optional;

/** Where a value comes from. */
public sealed interface Provenance {

    /** The claim's epoch. */
    public record Claim() implements Provenance {}

    /** A value that may or may not be the claim's epoch. */
    record Unknown() implements Provenance {}

    /** What is known about a value that is not the claim's epoch. */
    enum Kind {
        PLAIN,
        TICKET,
        FOREIGN,
        GIVEN
    }

    /**
     * A value that is not the claim's epoch.
     *
     * @param type the simple name of the class of a foreign object
     * @param code the expression that gave it, such as {@code System.nanoTime()}
     */
    record Other(Kind kind, String type, String code) implements Provenance {

        /** The claim's ticket. It is accepted where a claim table compares its ticket, and nowhere else. */
        public static final Other TICKET = new Other(Kind.TICKET, "", "");

        /** The foreign object with which a method is evaluated, to see where its epoch goes. */
        public static final Other GIVEN = new Other(Kind.GIVEN, "argument", "");

        public Other(String code) {
            this(Kind.PLAIN, "", code);
        }

        /** Describes it for a message. */
        public String what() {
            return switch (kind) {
                case PLAIN -> code;
                case TICKET -> "a ticket, without an order";
                case FOREIGN -> "the " + type + " from " + code;
                case GIVEN -> "the argument from a caller";
            };
        }
    }

    /**
     * Returns that of a <em>foreign</em> object, and of its epoch. That is an object whose epoch is known not to come
     * from a claim, such as a row that a finder has read.
     */
    static Provenance foreign(String type, String code) {
        return new Other(Kind.FOREIGN, type, code);
    }

    default boolean isForeign() {
        return this instanceof Other other && (other.kind() == Kind.FOREIGN || other.kind() == Kind.GIVEN);
    }

    default Optional<String> foreignType() {
        return this instanceof Other other && isForeign() ? Optional.of(other.type()) : Optional.empty();
    }
}
