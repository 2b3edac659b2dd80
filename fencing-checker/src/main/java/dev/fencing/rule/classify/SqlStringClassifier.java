package dev.fencing.rule.classify;

import dev.fencing.sql.Token;
import dev.fencing.sql.TokenKind;
import dev.fencing.sql.Tokens;
import dev.fencing.write.Write;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Tells statements from sentences. Text that nobody is known to run may be a label or a message: "Update inventory
 * before closing" begins like a statement and goes on like a sentence.
 */
public final class SqlStringClassifier {

    /** The word that a text begins with; a text that begins with a remark has none. */
    private static final Pattern FIRST_WORD =
            Pattern.compile("(?!\\s{0,200}+(?:--|/\\*|#))[^A-Za-z]{0,200}+([A-Za-z]{1,200}+)");

    /**
     * The first quote of a text stands within a word; in SQL a string that follows a prefix follows one letter. Each
     * unreadable statement of a text asks, so only its beginning is looked at.
     */
    private static final Pattern APOSTROPHE = Pattern.compile("[^']{0,200}+(?<=\\p{L}{2})'\\p{L}");

    /** Beyond this, a text goes on and no longer begins; each write in it asks. */
    private static final int LONGEST_OPENING = 200;

    private static final Set<String> BEGINS_SQL = Set.of(
            "SELECT",
            "INSERT",
            "UPDATE",
            "DELETE",
            "MERGE",
            "REPLACE",
            "TRUNCATE",
            "WITH",
            "BEGIN",
            "DECLARE",
            "DO",
            "CALL",
            "EXEC",
            "EXECUTE",
            "EXPLAIN",
            "PREPARE",
            "COPY",
            "LOAD",
            "CREATE",
            "ALTER",
            "DROP",
            "SET");

    private SqlStringClassifier() {}

    /** {@code "Can't delete from inventory's shelves"}: the quote that never ends is an apostrophe. */
    public static boolean isSentence(String text) {
        if (APOSTROPHE.matcher(text).lookingAt()) {
            return true;
        }
        Matcher first = FIRST_WORD.matcher(text);
        return first.lookingAt() && !BEGINS_SQL.contains(first.group(1).toUpperCase(Locale.ROOT));
    }

    /**
     * {@code "Then run: DELETE FROM inventory"}: a colon announces what people are to do by hand. SQL has one before a
     * statement only where {@code GOTO} leads to it.
     */
    private static boolean isAnnounced(Tokens write) {
        String text = write.text().text();
        int before = write.get(0).start() - 1;
        while (before > 0 && Character.isWhitespace(text.charAt(before))) {
            before--;
        }
        return before > 0
                && before < LONGEST_OPENING
                && text.charAt(before) == ':'
                && Character.isLetter(text.charAt(before - 1))
                && !text.toUpperCase(Locale.ROOT).contains("GOTO");
    }

    public static boolean readsAsSql(Write.ToTable write) {
        Tokens at = write.at();
        return at.isEmpty()
                || (!isAnnounced(at) && !isQuestion(write.target().written()) && StatementForms.isOne(write));
    }

    /** {@code "Truncate inventory?"}: a parameter never completes a name, so the mark ends a question. */
    private static boolean isQuestion(Tokens name) {
        return name.size() > 1 && isQuestionMark(name.get(name.size() - 1));
    }

    static boolean isQuestionMark(Token token) {
        return token.kind() == TokenKind.PARAMETER && token.value().isEmpty();
    }
}
