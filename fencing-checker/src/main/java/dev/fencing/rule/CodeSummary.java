package dev.fencing.rule;

/**
 * Describes the Java code at a finding or a write, so that a baseline recognises it after a refactoring. This type is
 * internal.
 *
 * @param member the method or field that contains it, such as {@code Stock.reserve}
 * @param hash identifies what the code does, without the names of its variables and classes
 * @param sql the beginning of its statement, which is empty if the sources have none
 * @param opaque whether the code may run a statement that is written elsewhere
 */
public record CodeSummary(String member, String hash, String sql, boolean opaque) {}
