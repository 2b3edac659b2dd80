package dev.fencing.input.names;

/** The result of looking for a declared table among those that the migrations create. */
public sealed interface TableLookupResult {

    /** Exactly one table matches. */
    record Found(RealName name) implements TableLookupResult {}

    /**
     * No table matches.
     *
     * @param message the problem and its remedy
     * @param assumed the name according to the declaration and Hibernate's settings
     */
    record Missing(String message, RealName assumed) implements TableLookupResult {}

    /**
     * Several tables match.
     *
     * @param message the tables with their files, and the remedy
     */
    record Ambiguous(String message) implements TableLookupResult {}
}
