package dev.fencing.finding;

/**
 * A text replacement.
 *
 * @param start the start offset, in UTF-16 units from 0
 * @param end the end offset, exclusive; equal to {@code start} for an insertion
 * @param text the replacement
 */
public record Edit(int start, int end, String text) {}
