package dev.fencing.rule;

/** The origins of the values bound to a statement's parameters. */
@FunctionalInterface
public interface Bindings {

    /**
     * Returns the origin of one parameter's value.
     *
     * @param name the parameter's name, empty for {@code ?}
     * @param ordinal its zero-based position among the parameters
     */
    Source boundTo(String name, int ordinal);

    /** Returns bindings in which the origin of every value is unknown, so any parameter may be the claim's epoch. */
    static Bindings unknown() {
        return (name, ordinal) -> new Source.Unknown();
    }

    /** Where a bound value comes from. */
    sealed interface Source {

        /**
         * The value is the claim's epoch. It comes from a {@code @FencingEpoch} parameter or a {@code FencingToken}.
         */
        record Claim() implements Source {}

        /** The value is not the claim's epoch. {@code what} is its Java source, such as {@code System.nanoTime()}. */
        record Other(String what) implements Source {}

        /** The origin cannot be determined. */
        record Unknown() implements Source {}
    }
}
