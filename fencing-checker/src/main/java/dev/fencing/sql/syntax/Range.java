package dev.fencing.sql.syntax;

/** The tokens of a {@link TokenCursor} from one index up to another, exclusive. */
public record Range(int from, int to) {}
