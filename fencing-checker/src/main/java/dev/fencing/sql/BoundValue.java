package dev.fencing.sql;

import java.util.Optional;

/**
 * The value that a program binds to a parameter.
 *
 * @param identity equal for two parameters only if they are computed from the same value
 * @param incremented whether a positive constant is added to that value
 * @param selected the query that returned that value earlier in the same transaction
 */
public record BoundValue(String identity, boolean incremented, Optional<Selected> selected) {

    /** A result column, by its label or by its position counted from 1. */
    public record Selected(Tokens query, String column) {}
}
