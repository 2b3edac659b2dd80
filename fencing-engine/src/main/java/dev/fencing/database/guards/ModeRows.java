package dev.fencing.database.guards;

import dev.fencing.sql.tables.TableName;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The rows that scripts leave in {@link ModeTable}. It follows the generated statements, and the same kinds of
 * statement in a user's migration. If a condition is not a list of names, it assumes that no guard begins to enforce.
 *
 * @param rows the mode by table, each named with the schema that the statement gave the mode table
 */
record ModeRows(Map<TableName, GuardMode> rows) {

    static final ModeRows NONE = new ModeRows(Map.of());

    private static final Pattern STATEMENT = Pattern.compile("(?s)(insert|update|delete|truncate|drop)\\s++"
            + "(?:(?:ignore|into|from|table|if|exists)\\s++){0,3}(?:([^\\s.]++)\\.)?" + ModeTable.TABLE + "\\b(.*)");

    private static final String NAME = "'((?:[^']|'')*+)'";
    private static final Pattern NAMES = Pattern.compile(NAME);
    private static final Pattern ROW = Pattern.compile(NAME + "\\s*+,\\s*+'(observe|enforce)'");
    private static final Pattern SET = Pattern.compile("(?s)\\s*+set\\s++mode\\s*+=\\s*+'(observe|enforce)'(.*)");
    private static final Pattern WHERE =
            Pattern.compile("\\s*+where\\s++table_name\\s*+(?:=|in\\s*+\\()(?:\\s*+" + NAME + "\\s*+[,)]?)++\\s*+");

    ModeRows {
        rows = Map.copyOf(rows);
    }

    /** Returns a table's mode, or empty if it has no row. */
    Optional<GuardMode> of(TableName table) {
        return rows.entrySet().stream()
                .filter(row -> table.matches(row.getKey()))
                .map(Map.Entry::getValue)
                .sorted()
                .findFirst();
    }

    /** The guards of a renamed table still read the row of its old name. */
    ModeRows renamed(TableName from, TableName to) {
        Map<TableName, GuardMode> next = new HashMap<>(rows);
        next.keySet().removeIf(to::matches);
        of(from).ifPresent(mode -> next.put(to, mode));
        return new ModeRows(next);
    }

    ModeRows after(String statement) {
        if (!statement.contains(ModeTable.TABLE)) {
            return this;
        }
        Matcher parts = STATEMENT.matcher(statement.replaceAll("[\"`]", "").toLowerCase(Locale.ROOT));
        if (!parts.matches()) {
            return this;
        }
        Optional<String> schema = Optional.ofNullable(parts.group(2));
        Map<TableName, GuardMode> next = new HashMap<>(rows);
        Matcher set = SET.matcher(parts.group(3));
        if (parts.group(1).equals("insert")) {
            ROW.matcher(parts.group(3))
                    .results()
                    .forEach(row -> next.putIfAbsent(table(schema, row.group(1)), mode(row.group(2))));
        } else if (!parts.group(1).equals("update")) {
            next.keySet().removeIf(selected(schema, parts.group(3), GuardMode.ENFORCE));
        } else if (set.matches()) {
            GuardMode mode = mode(set.group(1));
            Predicate<TableName> selected = selected(schema, set.group(2), mode);
            next.replaceAll((table, old) -> selected.test(table) ? mode : old);
        }
        return new ModeRows(next);
    }

    /** @param result the mode in which the statement leaves the tables that it selects */
    private static Predicate<TableName> selected(Optional<String> schema, String condition, GuardMode result) {
        if (WHERE.matcher(condition).matches()) {
            List<TableName> named = NAMES.matcher(condition)
                    .results()
                    .map(name -> table(schema, name.group(1)))
                    .toList();
            return table -> named.stream().anyMatch(table::matches);
        }
        boolean all = !condition.contains("where") || result == GuardMode.OBSERVE;
        return table -> all && table.matches(new TableName(schema, table.name()));
    }

    private static TableName table(Optional<String> schema, String literal) {
        return new TableName(schema, literal.replace("''", "'"));
    }

    private static GuardMode mode(String id) {
        return GuardMode.valueOf(id.toUpperCase(Locale.ROOT));
    }
}
