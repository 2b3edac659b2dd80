package dev.fencing.rule;

import java.util.Comparator;
import java.util.List;

/**
 * A text replacement.
 *
 * @param start the start offset, in UTF-16 units from 0
 * @param end the end offset, exclusive; equal to {@code start} for an insertion
 * @param text the replacement
 */
public record Edit(int start, int end, String text) {

    /** Applies edits, which must not overlap, and returns the result. */
    public static String apply(String text, List<Edit> edits) {
        StringBuilder edited = new StringBuilder();
        int at = 0;
        for (Edit edit :
                edits.stream().sorted(Comparator.comparingInt(Edit::start)).toList()) {
            edited.append(text, at, edit.start()).append(edit.text());
            at = edit.end();
        }
        return edited.append(text, at, text.length()).toString();
    }
}
