package dev.fencing.java.program.heuristics;

import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Trees;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Recognises the names of labels, messages and metrics. Such a name excuses only a string without any SQL clause, and
 * only where it is stored or passed. Where code runs that string, it is checked all the same.
 */
public final class MessageNames {

    private static final Set<String> WORDS = words("""
            label labels title titles caption captions heading headings headline name names message messages error errors
            warning warnings notice notices notification notifications alert toast dialog menu menus button buttons
            description descriptions describe summary explanation help usage tip tips tooltip tooltips hint hints prompt
            prompts subject subjects question questions confirmation comment comments remark remarks reason reasons why permission permissions
            tag tags metric metrics counter timer gauge attribute attributes""");

    /** Methods of {@code Object} and {@code ListResourceBundle} that return messages. */
    private static final Set<String> DESCRIBING = Set.of("toString", "getContents");

    /** Suffixes that reveal nothing, as in {@code menuItems} and {@code buttonText}. */
    private static final Set<String> NEUTRAL = words("text texts string strings item items entry entries key keys");

    private MessageNames() {}

    private static Set<String> words(String all) {
        return Set.of(all.split("\\s+"));
    }

    public static boolean isOne(String name) {
        if (SqlValues.isSqlName(name)) {
            return false;
        }
        // The last word decides: attributeQuery is a query.
        return WORDS.contains(lastWord(name)) || DESCRIBING.contains(name);
    }

    /**
     * Returns the last word that is not neutral, in lower case. A word is like {@code text}, {@code Text} or
     * {@code URL}.
     */
    private static String lastWord(String name) {
        for (int end = name.length(); end > 0; ) {
            int start = end;
            while (start > 0 && Character.isLowerCase(name.charAt(start - 1))) {
                start--;
            }
            boolean isCapitals = start == end;
            while (start > 0 && Character.isUpperCase(name.charAt(start - 1))) {
                start--;
                if (!isCapitals) {
                    break;
                }
            }
            String word = name.substring(start, end).toLowerCase(Locale.ROOT);
            if (!word.isEmpty() && !NEUTRAL.contains(word)) {
                return word;
            }
            end = Math.min(start, end - 1);
        }
        return "";
    }

    /** Whether any part of a key suggests a message: {@code menu.stock.clear}, {@code clear_label}. */
    public static boolean isKey(String key) {
        return !SqlValues.isSqlName(key) && Stream.of(key.split("[^\\p{L}]")).anyMatch(MessageNames::isOne);
    }

    /** Whether a variable, a field or a call's receiver is named so. */
    public static boolean isOne(Optional<Expression> expression) {
        return expression.map(Trees::nameOf).filter(MessageNames::isOne).isPresent();
    }
}
