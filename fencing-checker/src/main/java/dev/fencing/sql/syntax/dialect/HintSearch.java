package dev.fencing.sql.syntax.dialect;

import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Searches a text for many hints in one pass. At each word or symbol, it tries only the hints that start with the same
 * character. One regular expression for all hints would try each of them everywhere, which takes as long as checking
 * the SQL.
 */
final class HintSearch {

    private static final int ASCII = 128;

    /** For each ASCII character, the hints that start with it in either case. */
    private final Hint[][] byFirstCharacter = new Hint[ASCII][0];

    HintSearch(List<Hint> hints) {
        for (Hint hint : hints) {
            char lower = Character.toLowerCase(hint.start().charAt(0));
            Hint[] same = Arrays.copyOf(byFirstCharacter[lower], byFirstCharacter[lower].length + 1);
            same[same.length - 1] = hint;
            byFirstCharacter[lower] = same;
            byFirstCharacter[Character.toUpperCase(lower)] = same;
        }
    }

    /** Returns the dialects whose hints occur in the text. Without {@code code}, strings and comments count too. */
    Set<String> dialectsIn(String text, @Nullable CodePositions code) {
        Set<String> found = new TreeSet<>();
        boolean afterWordPart = false;
        for (int at = 0, length = text.length(); at < length; at++) {
            char c = text.charAt(at);
            boolean wordPart = isWordPart(c);
            if (c < ASCII && !(wordPart && afterWordPart)) {
                for (Hint hint : byFirstCharacter[c]) {
                    int end = hint.endIfAt(text, at);
                    if (end >= 0 && (code == null || counts(hint, at, code, found))) {
                        found.add(hint.dialect());
                        if (code != null && hint.endsSearch()) {
                            return found;
                        }
                        // Hints do not overlap: `jsonb` is a MySQL name, not also a PostgreSQL type.
                        at = end - 1;
                        wordPart = isWordPart(text.charAt(at));
                        break;
                    }
                }
            }
            afterWordPart = wordPart;
        }
        return found;
    }

    private static boolean counts(Hint hint, int at, CodePositions code, Set<String> found) {
        // A further hint for the same database changes nothing, and is not worth scanning for.
        return (found.contains(hint.dialect()) && !hint.endsSearch())
                || (code.isCode(at) && (!hint.startsStatement() || code.startsStatement()));
    }

    private static boolean isWordPart(char c) {
        return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '_';
    }
}
