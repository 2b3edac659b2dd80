package dev.fencing.sqlrules.classify;

import dev.fencing.sql.Token;
import dev.fencing.sql.TokenKind;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.Verbs;
import dev.fencing.sql.writes.Write;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Distinguishes SQL from English. A string that is not known to be executed may be a label or a message: "Update
 * inventory before closing" starts like a statement but is a sentence.
 */
public final class SqlStringClassifier {

    /** Matches the first word of a text, unless the text starts with a SQL comment. */
    private static final Pattern FIRST_WORD =
            Pattern.compile("(?!\\s{0,200}+(?:--|/\\*|#))[^A-Za-z]{0,200}+([A-Za-z]{1,200}+)");

    /**
     * Matches a text whose first single quote is an apostrophe inside a word, as in "Can't". Two letters must precede
     * it, which excludes a SQL string prefix such as {@code N'…'}. Only the start of the text is searched, because the
     * pattern runs once for each unparsable statement in the text.
     */
    private static final Pattern APOSTROPHE = Pattern.compile("[^']{0,200}+(?<=\\p{L}{2})'\\p{L}");

    /**
     * The maximum length of an introduction such as "Then run:" before a statement. Without this bound, a text with
     * many writes would be searched in full for each of them.
     */
    private static final int MAX_INTRODUCTION = 200;

    private static final Set<String> STATEMENT_KEYWORDS =
            Verbs.STATEMENTS.and("PREPARE").upperCase();

    private SqlStringClassifier() {}

    /** Whether something that was parsed as a write is more likely an English sentence. */
    public static boolean isEnglish(Write.ToTable write) {
        return (write instanceof Write.Unreadable
                        && startsLikeSentence(write.at().text().text()))
                || !hasSqlForm(write);
    }

    /**
     * Whether a text starts like English: its first word is not a SQL keyword, or its first single quote is an
     * apostrophe, as in "Can't delete from inventory".
     */
    static boolean startsLikeSentence(String text) {
        if (APOSTROPHE.matcher(text).lookingAt()) {
            return true;
        }
        Matcher first = FIRST_WORD.matcher(text);
        return first.lookingAt() && !STATEMENT_KEYWORDS.contains(first.group(1).toUpperCase(Locale.ROOT));
    }

    /**
     * Whether a write follows a word and a colon, as in the instruction {@code "Then run: DELETE FROM inventory"}. In
     * SQL, a colon precedes a statement only as the label of a {@code GOTO}.
     */
    private static boolean followsIntroduction(Tokens write) {
        String text = write.text().text();
        int before = write.get(0).start() - 1;
        while (before > 0 && Character.isWhitespace(text.charAt(before))) {
            before--;
        }
        return before > 0
                && before < MAX_INTRODUCTION
                && text.charAt(before) == ':'
                && Character.isLetter(text.charAt(before - 1))
                && !text.toUpperCase(Locale.ROOT).contains("GOTO");
    }

    static boolean hasSqlForm(Write.ToTable write) {
        Tokens at = write.at();
        return at.isEmpty()
                || (!followsIntroduction(at) && !isQuestion(write.target().written()) && StatementForms.matches(write));
    }

    /**
     * Whether a table name ends in a question mark, as in the prompt {@code "Truncate inventory?"}. The mark is
     * punctuation there, because a bind parameter cannot be part of a table name.
     */
    private static boolean isQuestion(Tokens name) {
        return name.size() > 1 && isQuestionMark(name.get(name.size() - 1));
    }

    static boolean isQuestionMark(Token token) {
        return token.kind() == TokenKind.PARAMETER && token.value().isEmpty();
    }
}
