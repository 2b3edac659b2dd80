package dev.fencing.sqlrules.fix;

import dev.fencing.sql.tables.Wording;
import dev.fencing.sql.writes.Write;
import dev.fencing.sql.writes.WriteScope;
import dev.fencing.sqlrules.context.SqlOrigin;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Chooses how a fix writes the epoch parameter, such as {@code ?}, {@code :epoch} or {@code $3}. It reuses the
 * statement's epoch parameter if there is one, or follows the style of the other parameters.
 */
final class EpochSpelling {

    private static final List<String> COMPARISONS = List.of("<", "<=", "=", ">=", ">");
    private static final Pattern NUMBERED = Pattern.compile("([$:?])(\\d{1,9})");

    private EpochSpelling() {}

    /** Returns the parameters or routine variables that may hold the claim's epoch in this write, most likely first. */
    static List<String> in(
            Write.ToTable write, StatementLayout layout, String epochColumn, SqlOrigin origin, Wording wording) {
        Set<String> spellings = new LinkedHashSet<>(comparedOrAssigned(layout, epochColumn, wording));
        if (write.writeScope().kind() == WriteScope.Kind.SCRIPT) {
            spellings.add(inStyle(layout, origin.placeholder(), wording));
        } else {
            write.writeScope().variables().epochs().stream()
                    .filter(name -> name.contains("epoch") || name.contains("token"))
                    .sorted()
                    .forEach(spellings::add);
        }
        return new ArrayList<>(spellings);
    }

    /** Returns the parameters that the epoch column is compared with or set to. */
    private static List<String> comparedOrAssigned(StatementLayout layout, String epochColumn, Wording wording) {
        List<String> parameters = new ArrayList<>();
        for (int i = 0; i < layout.tokens().size(); i++) {
            if (!layout.isNamed(i, epochColumn)) {
                continue;
            }
            if (layout.isParameter(i + 2) && isComparison(layout, i + 1)) {
                parameters.add(wording.quote(layout.tokens(), layout.tokens().get(i + 2)));
            }
            int name = layout.tokens().is(i - 1, ".") ? i - 2 : i;
            if (layout.isParameter(name - 2) && isComparison(layout, name - 1)) {
                parameters.add(wording.quote(layout.tokens(), layout.tokens().get(name - 2)));
            }
        }
        return parameters;
    }

    static boolean isComparison(StatementLayout layout, int index) {
        return COMPARISONS.stream().anyMatch(operator -> layout.tokens().is(index, operator));
    }

    /**
     * Returns a new parameter in the style of the statement's own, such as {@code $3} after {@code $1} and {@code $2}.
     * Returns {@code usual} if the statement has no parameters.
     */
    private static String inStyle(StatementLayout layout, String usual, Wording wording) {
        String found = usual;
        int highest = 0;
        for (int i = 0; i < layout.tokens().size(); i++) {
            if (!layout.isParameter(i)) {
                continue;
            }
            String written = layout.written(layout.tokens().get(i));
            Matcher numbered = NUMBERED.matcher(written);
            if (numbered.matches()) {
                highest = Math.max(highest, Integer.parseInt(numbered.group(2)));
                found = numbered.group(1) + (highest + 1);
            } else if (highest == 0) {
                found = inStyleOf(written, found, wording);
            }
        }
        return found;
    }

    /**
     * Returns a parameter named {@code epoch} in the style of the parameter {@code written}: {@code :sku} gives
     * {@code :epoch}. For a text substitution such as <code>${x}</code>, returns {@code otherwise}.
     */
    private static String inStyleOf(String written, String otherwise, Wording wording) {
        return switch (written.charAt(0)) {
            case '?' -> "?";
            case '#' -> wording.mapperParameter("epoch");
            case '@' -> "@epoch";
            case ':' -> written.startsWith(":'") ? ":'epoch'" : ":epoch";
            default -> otherwise;
        };
    }
}
