package dev.fencing.finding;

/**
 * A part of a file. Its offsets count UTF-16 units from 0.
 *
 * @param end exclusive, and at least {@code start}
 */
public record FileRange(String path, int start, int end) {}
