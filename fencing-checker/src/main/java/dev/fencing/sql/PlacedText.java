package dev.fencing.sql;

import java.util.List;

/** The characters of a {@link SqlText} and their source positions, as a value that can be compared. */
public record PlacedText(String text, List<Integer> segments) {

    public static PlacedText of(SqlText text) {
        return new PlacedText(text.text(), text.segments());
    }
}
