package dev.fencing.sqlrules.classify;

import dev.fencing.sql.SqlText;
import dev.fencing.sql.Verbs;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Quick tests of whether a string looks like a SQL statement or like a part of one. The Java analysis applies them to
 * arbitrary strings, most of which are fragments or English, so they use patterns instead of the parser. They never
 * prove that a write is fenced.
 */
public final class SqlShapes {

    private static final Pattern WHOLE_STATEMENT = Pattern.compile(
            "("
                    + Verbs.COMMON_WRITES
                            .and(Verbs.DDL)
                            .and("SELECT", "WITH", "CALL")
                            .alternatives() + ")\\s+\\S+\\s+\\S.*",
            Pattern.CASE_INSENSITIVE | Pattern.DOTALL);
    private static final Pattern WRITE = Pattern.compile(
            "(" + Verbs.COMMON_WRITES.alternatives() + ")\\s.*", Pattern.CASE_INSENSITIVE | Pattern.DOTALL);
    private static final Pattern VERB_AND_HOLE = Pattern.compile(
            "(" + Verbs.DML.and("REPLACE").alternatives() + ")\\s+" + SqlText.HOLE + ".*",
            Pattern.CASE_INSENSITIVE | Pattern.DOTALL);
    private static final Pattern TARGET = Pattern.compile("(?is)(\\s*+/\\*.*?\\*/)?\\W*+"
            + "(SELECT|FROM|(UPDATE|CALL|TRUNCATE)\\s+\\S|" + WHOLE_STATEMENT.pattern() + ")");
    private static final Pattern CLAUSE =
            Pattern.compile("\\b(SET|VALUES|SELECT|WHERE|USING|RETURNING)\\b|[=?(]", Pattern.CASE_INSENSITIVE);

    private static final Set<String> WRITE_VERBS = Verbs.WRITES.lowerCase();

    /**
     * Matches a write verb where a statement can begin, or an unambiguous phrase such as {@code delete from} anywhere.
     * No table name is required, because the program may append it.
     */
    private static final Pattern WRITE_ANYWHERE =
            Pattern.compile("(?:^|[;()>/\\n])\\s{0,200}+(?:" + String.join("|", WRITE_VERBS)
                    + ")\\s|\\b(?:delete\\s+from|insert\\s+into|merge\\s+into|truncate|update\\s+\\S+\\s+set)\\b");

    private SqlShapes() {}

    /** Whether a string is a SQL verb and at least two more words, such as {@code "SELECT sku FROM stock"}. */
    public static boolean isWholeStatement(String text) {
        return WHOLE_STATEMENT.matcher(text.strip()).matches();
    }

    /** Whether a string starts with a write verb such as UPDATE, followed by more text. */
    public static boolean isWrite(String text) {
        return WRITE.matcher(text.strip()).matches();
    }

    /** Whether a string is a write verb followed by text computed at run time, as in {@code "update " + rest}. */
    public static boolean isBareVerb(String text) {
        return VERB_AND_HOLE.matcher(text.strip()).matches();
    }

    /**
     * Whether a string is a query or already names its table, as {@code "UPDATE stock"} does. Text that is appended to
     * it then cannot change which table is written.
     */
    public static boolean hasTarget(String text) {
        return TARGET.matcher(text).lookingAt();
    }

    /** Whether a string contains a keyword such as WHERE or a symbol such as {@code =}, and so may be SQL. */
    public static boolean hasClause(String text) {
        return CLAUSE.matcher(text).find();
    }

    /** Whether a write may begin anywhere in a string, which must be in lower case. */
    public static boolean mayContainWrite(String lowerCase) {
        for (String verb : WRITE_VERBS) {
            // Most strings contain no verb, and this test is much faster than the pattern.
            if (lowerCase.contains(verb)) {
                return WRITE_ANYWHERE.matcher(lowerCase).find();
            }
        }
        return false;
    }
}
