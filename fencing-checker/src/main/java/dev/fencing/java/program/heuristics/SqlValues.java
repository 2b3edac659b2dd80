package dev.fencing.java.program.heuristics;

import dev.fencing.java.budget.Budget;
import dev.fencing.java.values.Value;
import dev.fencing.java.values.strings.Alternative;
import dev.fencing.java.values.strings.Expansion;
import dev.fencing.java.values.strings.TextExpression;
import dev.fencing.sqlrules.classify.SqlShapes;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;

/** Applies the tests of {@link SqlShapes} to the abstract values of the Java analysis. */
public final class SqlValues {

    private SqlValues() {}

    /** Whether every possible string is a whole statement, such as {@code "SELECT sku FROM stock"}. */
    public static boolean isWhole(Value value) {
        return allStringsMatch(value, SqlShapes::isWholeStatement);
    }

    /** Whether every possible string starts with a write verb such as UPDATE. */
    public static boolean isWrite(Value value) {
        return allStringsMatch(value, SqlShapes::isWrite);
    }

    /** Whether every possible string is a write verb followed by unknown text, as in {@code "update " + rest}. */
    public static boolean isVerb(Value value) {
        return allStringsMatch(value, SqlShapes::isBareVerb);
    }

    /** Whether the value is a string of which no word is known. */
    public static boolean isUnknown(Value value) {
        return value instanceof Value.Text text
                && Expansion.strings(text.text()).allMatch(Alternative::isUnknown);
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

    /** Whether the name of a Java parameter, such as {@code sql} or {@code stmt}, suggests that it takes SQL. */
    public static boolean isSqlName(String parameter) {
        String name = parameter.toLowerCase(Locale.ROOT);
        return name.contains("sql") || name.equals("statement") || name.equals("stmt");
    }

    private static boolean allStringsMatch(Value value, Predicate<String> test) {
        return Value.DeclaredText.textOf(value)
                .filter(text -> Expansion.strings(text).allMatch(test))
                .isPresent();
    }
}
