package dev.fencing.rule;

import dev.fencing.sql.Tokens;
import java.util.ArrayList;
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

    public static Edit insert(int at, String text) {
        return new Edit(at, at, text);
    }

    public static Edit replace(Tokens tokens, String text) {
        return new Edit(tokens.start(), tokens.end(), text);
    }

    /** The edits in the order of their places; what is inserted at the same place keeps its order. */
    public static List<Edit> inOrder(List<Edit> edits) {
        List<Edit> sorted = new ArrayList<>(edits);
        sorted.sort(Comparator.comparingInt(Edit::start));
        return List.copyOf(sorted);
    }

    /** Applies edits, which must not overlap, and returns the result. */
    public static String apply(String text, List<Edit> edits) {
        StringBuilder edited = new StringBuilder();
        int at = 0;
        for (Edit edit : inOrder(edits)) {
            edited.append(text, at, edit.start()).append(edit.text());
            at = edit.end();
        }
        return edited.append(text, at, text.length()).toString();
    }
}
