package dev.fencing.sql.syntax.dialect;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A piece of syntax that identifies a database, such as MySQL's {@code AUTO_INCREMENT}. Case is ignored.
 *
 * @param dialect the id of that database's dialect
 * @param start the fixed ASCII text with which the syntax starts
 * @param pattern matches the whole syntax; its length must be bounded, so that a search takes linear time
 * @param startsStatement whether it counts only at the start of a statement
 * @param endsSearch whether only that database's client can tell what is code after it
 */
record Hint(String dialect, String start, Pattern pattern, boolean startsStatement, boolean endsSearch) {

    /** Returns a hint that consists of the text {@code start} and a match of the regular expression {@code rest}. */
    static Hint anywhere(String dialect, String start, String rest) {
        return of(dialect, "", start, rest);
    }

    /** Like {@link #anywhere}, but only indentation may precede the hint on its line. */
    static Hint firstOnLine(String dialect, String start, String rest) {
        return of(dialect, "(?<=^[ \\t]{0,20})", start, rest);
    }

    /** Like {@link #anywhere}, but nothing may precede the hint on its line. */
    static Hint inFirstColumn(String dialect, String start, String rest) {
        return of(dialect, "^", start, rest);
    }

    private static Hint of(String dialect, String before, String start, String rest) {
        return new Hint(
                dialect,
                start,
                Pattern.compile(before + Pattern.quote(start) + rest, Pattern.CASE_INSENSITIVE | Pattern.MULTILINE),
                false,
                false);
    }

    Hint startingStatement() {
        return new Hint(dialect, start, pattern, true, endsSearch);
    }

    Hint endingSearch() {
        return new Hint(dialect, start, pattern, startsStatement, true);
    }

    /** Returns the offset after this hint if it occurs in the text at the offset {@code at}, and otherwise -1. */
    int endIfAt(String text, int at) {
        if (!text.regionMatches(true, at, start, 0, start.length())) {
            return -1;
        }
        Matcher hint = pattern.matcher(text).useTransparentBounds(true).useAnchoringBounds(false);
        return hint.region(at, text.length()).lookingAt() ? hint.end() : -1;
    }
}
