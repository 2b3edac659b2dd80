package dev.fencing.java.syntax.tree;

/**
 * A range of a source file, in UTF-16 units from 0.
 *
 * @param end exclusive; at least {@code start}
 */
public record Span(int start, int end) {

    public Span {
        end = Math.max(start, end);
    }

    public boolean contains(Span other) {
        return start <= other.start && other.end <= end;
    }
}
