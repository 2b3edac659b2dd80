package dev.fencing.sql;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/** The parts of a {@link SqlText} that settings have supplied, in order. */
record FilledParts(List<Part> parts) {

    static final FilledParts NONE = new FilledParts(List.of());

    private static final Comparator<Part> BY_END = Comparator.comparingInt(Part::end);

    /** A range of the text, and what the file has in its place. */
    record Part(int start, int end, String placeholder) {}

    /** Returns the one part between what a text has in common with its written form at either end. */
    static FilledParts between(String text, String written) {
        int most = Math.min(text.length(), written.length());
        int before = 0;
        while (before < most && text.charAt(before) == written.charAt(before)) {
            before++;
        }
        int after = 0;
        while (before + after < most
                && text.charAt(text.length() - 1 - after) == written.charAt(written.length() - 1 - after)) {
            after++;
        }
        Builder part = new Builder();
        part.add(before, text.length() - after, written.substring(before, written.length() - after));
        return part.build();
    }

    boolean overlaps(int from, int to) {
        int first = firstAfter(from);
        return from < to && first < parts.size() && parts.get(first).start() < to;
    }

    /** Returns the parts that overlap a range, cut to it. */
    List<Part> in(int from, int to) {
        if (!overlaps(from, to)) {
            return List.of();
        }
        List<Part> found = new ArrayList<>();
        for (int i = firstAfter(from); i < parts.size() && parts.get(i).start() < to; i++) {
            Part part = parts.get(i);
            found.add(new Part(Math.max(from, part.start()), Math.min(to, part.end()), part.placeholder()));
        }
        return found;
    }

    /** Returns the index of the first part that ends after an offset. */
    private int firstAfter(int offset) {
        if (parts.isEmpty()) {
            return 0;
        }
        int found = Collections.binarySearch(parts, new Part(offset, offset, ""), BY_END);
        return found >= 0 ? found + 1 : -found - 1;
    }

    /** Collects parts from left to right. */
    static final class Builder {

        private final List<Part> parts = new ArrayList<>();

        /** Joins the pieces of a value that was cut, so that its placeholder is shown once. */
        void add(int start, int end, String placeholder) {
            if (start == end) {
                return;
            }
            int last = parts.size() - 1;
            if (last >= 0
                    && parts.get(last).end() == start
                    && parts.get(last).placeholder().equals(placeholder)) {
                parts.set(last, new Part(parts.get(last).start(), end, placeholder));
            } else {
                parts.add(new Part(start, end, placeholder));
            }
        }

        void addAll(List<Part> others, int shift) {
            for (Part part : others) {
                add(part.start() + shift, part.end() + shift, part.placeholder());
            }
        }

        FilledParts build() {
            return parts.isEmpty() ? NONE : new FilledParts(List.copyOf(parts));
        }
    }
}
