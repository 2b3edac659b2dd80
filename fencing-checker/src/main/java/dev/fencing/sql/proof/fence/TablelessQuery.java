package dev.fencing.sql.proof.fence;

import dev.fencing.sql.Token;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.syntax.clauses.FromClause;
import dev.fencing.sql.syntax.clauses.ObjectName;
import dev.fencing.sql.syntax.clauses.Query;
import dev.fencing.sql.syntax.clauses.TableSource;
import dev.fencing.sql.writes.TableReference;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Determines whether a query reads no table, so that its rows are new. Examples are {@code FROM generate_series(1,
 * 100)}, {@code FROM (VALUES …)} and {@code FROM dual}.
 */
final class TablelessQuery {

    /** The one-row dummy tables of databases whose SELECT requires a FROM clause. */
    private static final Set<String> DUMMIES = Set.of("dual", "sysdummy1", "rdb$database");

    private static final Set<String> SERIES = Set.of("generate_series", "system_range");

    /**
     * Functions that expand an array, JSON document or string into rows. Those rows count as new only if the argument
     * is a literal, because a parameter may hold data that was copied from a table.
     */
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

    /** The nesting limit for subqueries. A deeper query is assumed to read a table. */
    private static final int MAX_DEPTH = 8;

    private final List<TableReference> sources;

    /**
     * Caches, by name, whether each common table expression (CTE) reads no table. The entry is true while the CTE is
     * being checked, because a recursive reference to itself adds no table.
     */
    private final Map<String, Boolean> queries = new HashMap<>();

    /** @param sources the tables that the statement reads, including its CTEs */
    TablelessQuery(List<TableReference> sources) {
        this.sources = sources;
    }

    /** Whether no row of the FROM clause comes from a table. True for an empty clause. */
    boolean readsNoTable(FromClause from) {
        return readsNoTable(from, 0);
    }

    private boolean readsNoTable(FromClause from, int depth) {
        return depth < MAX_DEPTH && from.sources().stream().allMatch(source -> readsNoTable(source, depth));
    }

    private boolean readsNoTable(TableSource source, int depth) {
        String name = source.name().map(ObjectName::name).orElse("");
        boolean simple = source.name().flatMap(ObjectName::simple).isPresent();
        return switch (source.kind()) {
            case SUBQUERY -> readsNoTable(source.body(), depth + 1);
            case FUNCTION ->
                simple && (SERIES.contains(name) || (FUNCTIONS.contains(name) && isConstant(source.body())));
            case TABLE -> DUMMIES.contains(name) || (simple && isTablelessCte(name, depth));
            case VARIABLE, JOIN, OPAQUE -> false;
        };
    }

    /** Whether the arguments consist only of literals, array constructors and casts. */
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

    /**
     * Whether the name refers to a common table expression or subquery that reads no table, such as {@code WITH n AS
     * (VALUES (1), (2))}.
     */
    private boolean isTablelessCte(String name, int depth) {
        Boolean known = queries.putIfAbsent(name, true);
        if (known == null) {
            known = query(name).filter(query -> readsNoTable(query, depth + 1)).isPresent();
            queries.put(name, known);
        }
        return known;
    }

    private boolean readsNoTable(Tokens query, int depth) {
        return Query.of(query)
                .knownBranches()
                .filter(branches -> branches.stream().allMatch(branch -> readsNoTable(branch.from(), depth)))
                .isPresent();
    }

    private Optional<Tokens> query(String name) {
        return sources.stream()
                .filter(source -> source.alias().equals(Optional.of(name)))
                .flatMap(source -> source.query().stream())
                .findFirst();
    }
}
