package dev.fencing.finding;

/** The origins of the values bound to a statement's parameters. */
@FunctionalInterface
public interface Bindings {

    /**
     * Returns the origin of one parameter's value.
     *
     * @param name the parameter's name, empty for {@code ?}
     * @param ordinal its zero-based position among the parameters
     */
    Provenance boundTo(String name, int ordinal);

    /** Returns bindings in which the origin of every value is unknown, so any parameter may be the claim's epoch. */
    static Bindings unknown() {
        return (name, ordinal) -> new Provenance.Unknown();
    }
}
