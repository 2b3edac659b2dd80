package dev.fencing.sql.syntax.clauses;

/** A range of token indexes in a {@link TokenCursor}: {@code from} is inclusive and {@code to} is exclusive. */
public record Range(int from, int to) {}
