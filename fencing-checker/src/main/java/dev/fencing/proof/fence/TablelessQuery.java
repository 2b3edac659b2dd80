package dev.fencing.proof.fence;

import dev.fencing.proof.Groups;
import dev.fencing.proof.Select;
import dev.fencing.sql.Token;
import dev.fencing.sql.Tokens;
import dev.fencing.write.TableReference;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Tells whether a query reads no table, so that its rows are new: {@code FROM generate_series(1, 100)}, {@code FROM
 * (VALUES …)}, {@code FROM dual}.
 */
final class TablelessQuery {

    /** Tables of one row that a SELECT names where the grammar wants a FROM. */
    private static final Set<String> DUMMIES = Set.of("dual", "sysdummy1", "rdb$database");

    private static final Set<String> SERIES = Set.of("generate_series", "system_range");

    /** Functions that take a value apart: its rows may have a history if it comes from outside. */
    private static final Set<String> FUNCTIONS = Set.of(
            "unnest",
            "json_array_elements",
            "json_array_elements_text",
            "jsonb_array_elements",
            "jsonb_array_elements_text",
            "json_to_recordset",
            "jsonb_to_recordset",
            "json_populate_recordset",
            "jsonb_populate_recordset",
            "regexp_split_to_table",
            "string_to_table",
            "json_table",
            "json_each",
            "openjson",
            "string_split");

    private static final Set<String> BEFORE_TABLES = Set.of(",", "JOIN", "STRAIGHT_JOIN", "APPLY", "LATERAL");

    /** Queries in queries, deeper than anybody writes them. */
    private static final int DEEPEST = 8;

    private final List<TableReference> sources;

    /** The queries that have been looked into; one that reads itself adds nothing by that. */
    private final Map<String, Boolean> queries = new HashMap<>();

    /** @param sources what the statement reads, its WITH queries among them */
    TablelessQuery(List<TableReference> sources) {
        this.sources = sources;
    }

    /** Whether all rows of a FROM clause are; also if there is none. */
    boolean are(Tokens from) {
        return are(from, 0);
    }

    private boolean are(Tokens from, int depth) {
        Groups groups = Groups.of(from);
        if (!groups.balanced() || depth == DEEPEST) {
            return false;
        }
        for (int i = 0; i < from.size(); i = groups.after(i)) {
            boolean begins =
                    i == 0 || BEFORE_TABLES.contains(from.get(i - 1).value().toUpperCase(Locale.ROOT));
            if (begins && !from.is(i, "LATERAL") && !isMadeUp(from, groups, i, depth)) {
                return false;
            }
        }
        return true;
    }

    private boolean isMadeUp(Tokens from, Groups groups, int at, int depth) {
        if (from.is(at, "(")) {
            return isMadeUp(from.part(at, groups.closeOf(at) + 1), depth + 1);
        }
        String name = from.get(at).value().toLowerCase(Locale.ROOT);
        if (from.is(at + 1, "(")) {
            return SERIES.contains(name)
                    || (FUNCTIONS.contains(name) && isConstant(from.part(at + 2, groups.closeOf(at + 1))));
        }
        if (from.is(at + 1, ".")) {
            return at + 2 < from.size()
                    && DUMMIES.contains(from.get(at + 2).value().toLowerCase(Locale.ROOT));
        }
        return DUMMIES.contains(name) || isQuery(name, depth);
    }

    /** Whether only constants stand there, with their types. */
    private static boolean isConstant(Tokens arguments) {
        for (int i = 0; i < arguments.size(); i++) {
            Token token = arguments.get(i);
            boolean constant = switch (token.kind()) {
                case STRING, NUMBER, SYMBOL -> true;
                case WORD, QUOTED_NAME -> token.is("ARRAY") || arguments.is(i - 1, "::");
                case PARAMETER, HOLE, UNTERMINATED -> false;
            };
            if (!constant) {
                return false;
            }
        }
        return true;
    }

    /** Whether the name stands for a query that makes its rows up. */
    private boolean isQuery(String name, int depth) {
        Boolean known = queries.putIfAbsent(name, true);
        if (known == null) {
            known = query(name).filter(query -> isMadeUp(query, depth + 1)).isPresent();
            queries.put(name, known);
        }
        return known;
    }

    private boolean isMadeUp(Tokens query, int depth) {
        return Select.branches(query)
                .filter(branches -> branches.stream().allMatch(branch -> are(branch.from(), depth)))
                .isPresent();
    }

    private Optional<Tokens> query(String name) {
        return sources.stream()
                .filter(source -> source.alias().equals(Optional.of(name)))
                .flatMap(source -> source.query().stream())
                .findFirst();
    }
}
