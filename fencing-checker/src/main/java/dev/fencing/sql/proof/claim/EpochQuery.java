package dev.fencing.sql.proof.claim;

import dev.fencing.sql.BoundValue;
import dev.fencing.sql.Token;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.proof.Term;
import dev.fencing.sql.proof.TermParser;
import dev.fencing.sql.syntax.clauses.BooleanExpression;
import dev.fencing.sql.syntax.clauses.Query;
import dev.fencing.sql.syntax.clauses.Select;
import dev.fencing.sql.syntax.clauses.SelectItem;
import dev.fencing.sql.syntax.clauses.TableSource;
import dev.fencing.sql.syntax.clauses.TokenCursor;
import dev.fencing.sql.tables.ClaimTable;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A query that reads the epoch of a claim table, such as {@code SELECT epoch FROM jobs WHERE id = ?}.
 *
 * @param labels the names and 1-based positions of the result columns that hold the epoch, or the values of the session
 *     that it reads
 * @param equalities the {@code column = parameter} conditions of the WHERE clause, by column name
 */
public record EpochQuery(Kind kind, Set<String> labels, Map<String, Token> equalities) {

    /** How the query obtains the epoch. */
    public enum Kind {
        /** The query selects the epoch column by name, as in {@code SELECT epoch FROM jobs}. */
        COLUMN,
        /** The query returns whole rows or entities, as {@code SELECT *} does. */
        ROW,
        /**
         * The query returns a value that the database session remembers, such as {@code LAST_INSERT_ID()} or
         * {@code currval('epochs')}.
         */
        SESSION
    }

    private static final Set<String> OF_SESSION = Set.of("last_insert_id", "currval", "lastval", "previous");

    public static Optional<EpochQuery> of(Tokens statement, ClaimTable table) {
        return Query.of(statement).branches().stream()
                .flatMap(select -> of(select, table).stream())
                .findFirst();
    }

    /** Whether a column in the result of a write is the epoch that it has stored. */
    public static boolean isReturnedEpoch(BoundValue.Selected column, ClaimTable table) {
        Tokens write = column.query();
        String label = column.column();
        TokenCursor cursor = TokenCursor.of(write);
        int returning = cursor.find(0, write.size(), "RETURNING");
        int from = cursor.find(0, write.size(), "FROM");
        List<Tokens> items = returning < write.size()
                ? cursor.split(returning + 1, write.size())
                : write.is(0, "SELECT") && write.is(from + 1, "FINAL") ? cursor.split(1, from) : List.of();
        // A joined query may have a column of that name too, with the old epoch.
        return IntStream.range(0, items.size())
                .anyMatch(i -> items.get(i).size() == 1
                        && write.nameOf(items.get(i).get(0)).equals(table.epochColumn())
                        && (label.equals(table.epochColumn()) || label.equals(String.valueOf(i + 1))));
    }

    /** Whether a column of this query is the epoch, or the only value of the session, with nothing computed from it. */
    public boolean givesEpochIn(BoundValue.Selected column) {
        return kind == Kind.SESSION
                ? !column.query().hasAny(",", "+", "-", "*", "/")
                : kind == Kind.COLUMN && labels.contains(column.column());
    }

    private static Optional<EpochQuery> of(Select select, ClaimTable table) {
        Optional<TableSource> source = select.from().sources().stream()
                .filter(each -> new QuerySource(each)
                        .table()
                        .filter(table.name()::matches)
                        .isPresent())
                .findFirst();
        if (source.isEmpty()) {
            boolean session = select.items().stream()
                    .map(SelectItem::value)
                    .anyMatch(
                            value -> value.names().anyMatch(name -> OF_SESSION.contains(name) || name.startsWith("@")));
            Set<String> values = select.items().stream()
                    .flatMap(item -> EpochAssignments.sessionValues(item.value()).stream())
                    .collect(Collectors.toSet());
            return session ? Optional.of(new EpochQuery(Kind.SESSION, values, Map.of())) : Optional.empty();
        }
        Set<String> labels = new HashSet<>();
        boolean named = false;
        boolean rows = false;
        for (int i = 0; i < select.items().size(); i++) {
            SelectItem item = select.items().get(i);
            named |= item.value().names().anyMatch(table.epochColumn()::equals);
            rows |= item.isStar()
                    || (item.column().isPresent()
                            && item.column().equals(source.get().exposedName()));
            if (item.column().equals(Optional.of(table.epochColumn()))) {
                labels.add(String.valueOf(i + 1));
                item.name().ifPresent(labels::add);
            } else if (item.isStar()) {
                labels.add(table.epochColumn());
            }
        }
        return named || rows
                ? Optional.of(new EpochQuery(named ? Kind.COLUMN : Kind.ROW, labels, equalities(select.where())))
                : Optional.empty();
    }

    private static Map<String, Token> equalities(Tokens condition) {
        Map<String, Token> found = new HashMap<>();
        for (Tokens part : BooleanExpression.conjuncts(condition)) {
            if (BooleanExpression.of(part, true) instanceof BooleanExpression.Comparison each
                    && each.operator() == BooleanExpression.Operator.EQUAL
                    && TermParser.parse(each.left()) instanceof Term.Column column
                    && withoutCast(TermParser.parse(each.right())) instanceof Term.Parameter value) {
                found.put(column.name(), value.token());
            }
        }
        return found;
    }

    private static Term withoutCast(Term value) {
        return value instanceof Term.Cast cast ? cast.value() : value;
    }
}
