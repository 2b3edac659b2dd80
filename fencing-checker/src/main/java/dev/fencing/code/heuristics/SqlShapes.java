package dev.fencing.code.heuristics;

import dev.fencing.budget.Budget;
import dev.fencing.code.value.Value;
import dev.fencing.sql.SqlText;
import dev.fencing.text.Alternative;
import dev.fencing.text.Expansion;
import dev.fencing.text.TextExpression;
import java.util.List;
import java.util.regex.Pattern;

/** Recognises whole statements and their parts by shape. */
public final class SqlShapes {

    private static final Pattern WHOLE = Pattern.compile(
            "(SELECT|INSERT|UPDATE|DELETE|MERGE|REPLACE|WITH|TRUNCATE|CALL|ALTER|CREATE|DROP)\\s+\\S+\\s+\\S.*",
            Pattern.CASE_INSENSITIVE | Pattern.DOTALL);
    private static final Pattern WRITE = Pattern.compile(
            "(INSERT|UPDATE|DELETE|MERGE|REPLACE|TRUNCATE)\\s.*", Pattern.CASE_INSENSITIVE | Pattern.DOTALL);
    private static final Pattern VERB = Pattern.compile(
            "(INSERT|UPDATE|DELETE|MERGE|REPLACE)\\s+" + SqlText.HOLE + ".*",
            Pattern.CASE_INSENSITIVE | Pattern.DOTALL);
    private static final Pattern TARGET = Pattern.compile(
            "(?is)(\\s*+/\\*.*?\\*/)?\\W*+(SELECT|FROM|(UPDATE|CALL|TRUNCATE)\\s+\\S|" + WHOLE.pattern() + ")");
    private static final Pattern CLAUSE =
            Pattern.compile("\\b(SET|VALUES|SELECT|WHERE|USING|RETURNING)\\b|[=?(]", Pattern.CASE_INSENSITIVE);
    private static final Pattern STATEMENT = Pattern.compile("(?i).*sql.*|statement|stmt");

    private SqlShapes() {}

    /** {@code "UPDATE stock SET …"}, {@code "SELECT sku FROM stock"}. */
    public static boolean isWhole(Value value) {
        return isAll(value, WHOLE);
    }

    /** A statement that writes: whatever is made of it can only be that write. */
    public static boolean isWrite(Value value) {
        return isAll(value, WRITE);
    }

    /** {@code "update " + rest}, where only the verb is known. */
    public static boolean isVerb(Value value) {
        return isAll(value, VERB);
    }

    /** Text of which nothing is known. */
    public static boolean isUnknown(Value value) {
        return value instanceof Value.Text text
                && Expansion.strings(text.text()).allMatch(Alternative::isUnknown);
    }

    /** Whether a string is a query or names its table, so that text added to it cannot choose what is written. */
    public static boolean hasTarget(Alternative text) {
        return TARGET.matcher(text.atUse().text()).lookingAt();
    }

    /** Whether a string contains a SQL clause, and so cannot be an English phrase. */
    public static boolean hasClause(Alternative text) {
        return CLAUSE.matcher(text.atUse().text()).find();
    }

    /** Whether one string is contained in another. */
    public static boolean isPart(TextExpression part, TextExpression whole) {
        if (TextExpression.growth(part, whole).isPresent()) {
            return true;
        }
        List<String> all = Expansion.strings(whole).toList();
        return Expansion.strings(part)
                .allMatch(text -> all.stream().anyMatch(each -> {
                    Budget.spend(1 + each.length() / 64);
                    return each.contains(text);
                }));
    }

    /** Whether a parameter of this name takes a statement. */
    public static boolean isSqlName(String parameter) {
        return STATEMENT.matcher(parameter).matches();
    }

    private static boolean isAll(Value value, Pattern pattern) {
        return Value.DeclaredText.textOf(value)
                .filter(text -> Expansion.strings(text)
                        .allMatch(each -> pattern.matcher(each.strip()).matches()))
                .isPresent();
    }
}
