package dev.fencing.rule.context;

import dev.fencing.rule.Bindings;
import java.util.Optional;

/** Where a value comes from. The released {@link Bindings.Source} cannot tell the kinds of {@link Other} apart. */
public sealed interface Provenance {

    /** The claim's epoch. */
    record Claim() implements Provenance {}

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

    /** The bindings that the Java analysis gives to the SQL engine. */
    interface OfParameters extends Bindings {

        Provenance of(String name, int ordinal);

        @Override
        default Source boundTo(String name, int ordinal) {
            Provenance own = of(name, ordinal);
            if (own instanceof Other other) {
                return new Source.Other(other.what());
            }
            return own instanceof Claim ? new Source.Claim() : new Source.Unknown();
        }
    }

    /** Returns that of a parameter, also for the bindings of a program that embeds the checker. */
    static Provenance in(Bindings bindings, String name, int ordinal) {
        if (bindings instanceof OfParameters own) {
            return own.of(name, ordinal);
        }
        Bindings.Source source = bindings.boundTo(name, ordinal);
        if (source instanceof Bindings.Source.Other other) {
            return new Other(other.what());
        }
        return source instanceof Bindings.Source.Claim ? new Claim() : new Unknown();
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
