package dev.fencing.sql.writes.parse;

import dev.fencing.sql.TokenKind;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.syntax.clauses.ObjectName;
import dev.fencing.sql.syntax.clauses.TableSource;
import dev.fencing.sql.syntax.clauses.TokenCursor;
import dev.fencing.sql.writes.CompositeValues;
import dev.fencing.sql.writes.TableReference;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds the columns of table functions that unpack a value, such as {@code unnest(:a, :b) s (x, y)},
 * {@code jsonb_to_recordset(:rows) s (x bigint, y bigint)} and {@code JSON_TABLE(:rows, '$[*]' COLUMNS (…)) s}.
 */
final class TableFunctions {

    /** Maps each function that splits its first argument into rows to the default names of its result columns. */
    private static final Map<String, List<String>> DEFAULT_COLUMNS = Map.ofEntries(
            Map.entry("json_array_elements", List.of("value")),
            Map.entry("json_array_elements_text", List.of("value")),
            Map.entry("jsonb_array_elements", List.of("value")),
            Map.entry("jsonb_array_elements_text", List.of("value")),
            Map.entry("json_each", List.of("key", "value")),
            Map.entry("json_each_text", List.of("key", "value")),
            Map.entry("jsonb_each", List.of("key", "value")),
            Map.entry("jsonb_each_text", List.of("key", "value")),
            Map.entry("json_tree", List.of("key", "value")),
            Map.entry("openjson", List.of("key", "value")),
            Map.entry("string_split", List.of("value")),
            Map.entry("string_to_table", List.of("string_to_table")),
            Map.entry("regexp_split_to_table", List.of("regexp_split_to_table")));

    private static final List<String> RECORDS =
            List.of("json_to_recordset", "jsonb_to_recordset", "json_to_record", "jsonb_to_record");
    private static final List<String> TYPED_RECORDS = List.of(
            "json_populate_recordset", "jsonb_populate_recordset", "json_populate_record", "jsonb_populate_record");

    private TableFunctions() {}

    /** Returns the columns of a table function; none if they are unknown. */
    static List<TableReference.Column> columns(TableSource call) {
        TokenCursor code = TokenCursor.of(call.body());
        List<Tokens> arguments = code.split(0, code.size());
        if (arguments.isEmpty()) {
            return List.of();
        }
        String function = call.name().map(ObjectName::name).orElse("");
        List<String> names = call.columns();
        Optional<String> alias = call.alias();
        if (function.equals("unnest")) {
            return names.isEmpty() ? unnestedColumns(arguments, alias) : parallelArrays(arguments, names);
        }
        if (function.equals("table") || TYPED_RECORDS.contains(function)) {
            return List.of(wildcardColumn(arguments.get(arguments.size() - 1)));
        }
        if (function.equals("json_table")) {
            return memberColumns(arguments.get(0), declaredColumns(code));
        }
        if (RECORDS.contains(function) || (function.equals("openjson") && !names.isEmpty())) {
            return memberColumns(arguments.get(0), names);
        }
        List<String> defaults = DEFAULT_COLUMNS.getOrDefault(function, List.of());
        List<TableReference.Column> found = new ArrayList<>();
        for (int i = 0; i < defaults.size(); i++) {
            Tokens part = CompositeValues.member(arguments.get(0), defaults.get(i));
            found.add(new TableReference.Column(i < names.size() ? names.get(i) : defaults.get(i), List.of(part)));
            if (defaults.size() == 1 && names.isEmpty()) {
                // If a function returns one column, its table alias also names that column: SELECT e FROM
                // json_array_elements(:rows) e.
                alias.ifPresent(name -> found.add(new TableReference.Column(name, List.of(part))));
            }
        }
        return found;
    }

    /**
     * Returns a column that matches every column name, for rows whose columns are unknown, such as those of a table
     * parameter. Each name then refers to that member of {@code whole}.
     */
    static TableReference.Column wildcardColumn(Tokens whole) {
        return new TableReference.Column(CompositeValues.EVERY, List.of(whole));
    }

    /** Returns the columns of {@code unnest(a, b) t (x, y)}, where each array is one column. */
    private static List<TableReference.Column> parallelArrays(List<Tokens> arrays, List<String> names) {
        List<TableReference.Column> found = new ArrayList<>();
        for (int i = 0; i < Math.min(arrays.size(), names.size()); i++) {
            found.add(new TableReference.Column(names.get(i), arrayElements(arrays.get(i))));
        }
        return found;
    }

    /**
     * Returns the elements of {@code ARRAY[:a, :b]}. Any other array, such as the parameter {@code :epochs}, is
     * returned whole and stands for each of its elements.
     */
    private static List<Tokens> arrayElements(Tokens array) {
        TokenCursor code = TokenCursor.of(array);
        List<Tokens> listed = code.is(0, "ARRAY") && code.is(1, "[") ? code.split(2, code.closing(1)) : List.of();
        return listed.isEmpty() ? List.of(array) : listed;
    }

    /** Returns the columns of {@code unnest(a)} without a column list. The elements may be scalars or rows. */
    private static List<TableReference.Column> unnestedColumns(List<Tokens> arrays, Optional<String> alias) {
        if (arrays.size() > 1) {
            return List.of();
        }
        List<TableReference.Column> found = new ArrayList<>(List.of(wildcardColumn(arrays.get(0))));
        found.add(new TableReference.Column(alias.orElse("unnest"), arrays));
        return found;
    }

    private static List<TableReference.Column> memberColumns(Tokens whole, List<String> names) {
        return names.stream()
                .map(name -> new TableReference.Column(name, List.of(CompositeValues.member(whole, name))))
                .toList();
    }

    /**
     * Returns the names in {@code COLUMNS (id bigint PATH '$.id', NESTED PATH '$.a' COLUMNS (…))}, except for
     * {@code FOR ORDINALITY} columns, which only number the rows.
     */
    private static List<String> declaredColumns(TokenCursor code) {
        List<String> names = new ArrayList<>();
        for (int i = 0; i < code.size(); i++) {
            boolean first = code.is(i - 1, ",") || (code.is(i - 1, "(") && code.is(i - 2, "COLUMNS"));
            boolean column = first && code.isName(i) && !code.is(i, "NESTED") && !code.is(i + 1, "FOR");
            if (column && !code.isKind(i + 1, TokenKind.SYMBOL)) {
                names.add(code.lowerCase(i));
            }
        }
        return names;
    }
}
