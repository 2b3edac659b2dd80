package dev.fencing.java.values.strings;

import dev.fencing.sql.SqlText;
import java.util.List;
import java.util.Set;

/**
 * One possible value of a string expression.
 *
 * @param atUse the value, with text from constants mapped to the positions where they are used
 * @param atHome the same value, with text from this file's constants mapped to their declarations
 * @param constants the qualified names of the constants that it contains
 * @param parameters the indexes, from 0, of the method parameters that appear in it as holes
 */
public record Alternative(SqlText atUse, SqlText atHome, Set<String> constants, List<Integer> parameters) {

    public Alternative {
        constants = Set.copyOf(constants);
        parameters = List.copyOf(parameters);
    }

    /** Returns whether the value consists only of holes, white space and punctuation. */
    public boolean isUnknown() {
        return isUnknown(atUse.text());
    }

    public static boolean isUnknown(String text) {
        return text.indexOf(SqlText.HOLE) >= 0
                && text.chars().noneMatch(c -> c != SqlText.HOLE && Character.isLetterOrDigit(c));
    }
}
