package dev.fencing.sql.proof.claim;

import dev.fencing.sql.Token;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.proof.Term;
import dev.fencing.sql.proof.TermParser;
import dev.fencing.sql.syntax.clauses.BooleanExpression;
import dev.fencing.sql.syntax.clauses.Query;
import dev.fencing.sql.syntax.clauses.Select;
import dev.fencing.sql.syntax.clauses.TokenCursor;
import dev.fencing.sql.tables.ClaimTable;
import dev.fencing.sql.writes.Write;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The keys by which a statement selects rows of a claim table.
 *
 * @param values the names of the values that each key column must have; empty unless the whole key is tested
 * @param isList whether they are a list of keys, as in {@code id IN (?, ?)}
 * @param conditions the other conditions, each as its words and the names of its values
 */
public record RowKeys(
        ClaimTable table, Map<String, List<String>> values, boolean isList, Set<List<String>> conditions) {

    /** Stands for the column of values that are only known to include the key, such as those of a new row. */
    public static final String ANY_COLUMN = "*";

    /** The name of a value that equals no other. */
    public static final String UNKNOWN = "<unknown>";

    private static final String PARAMETER = "?";

    /** {@code statement} is the whole text, in which parameters are counted. */
    public static RowKeys of(Write write, Tokens statement, ClaimTable table) {
        return write instanceof Write.UpdateOrDelete change
                ? of(change.condition().parts(), statement, table)
                : new RowKeys(table, Map.of(ANY_COLUMN, valuesIn(statement, statement)), false, Set.of());
    }

    /** The branches of a union may select different rows, so it has no key. */
    public static RowKeys of(Tokens query, ClaimTable table) {
        List<Select> branches = Query.of(query).branches();
        return branches.size() == 1
                ? of(List.of(branches.get(0).where()), query, table)
                : new RowKeys(table, Map.of(), false, Set.of(List.of(UNKNOWN)));
    }

    /** Whether a query locks rows of the table, and joins no other. */
    public static boolean areLocked(Tokens query, ClaimTable table) {
        List<Select> branches = Query.of(query).branches();
        return branches.size() == 1
                && branches.get(0).from().sources().size() == 1
                && branches.get(0).from().sources().stream()
                        .map(QuerySource::new)
                        .anyMatch(source ->
                                source.table().filter(table.name()::matches).isPresent()
                                        && source.isLockedBy(branches.get(0)));
    }

    private static RowKeys of(List<Tokens> where, Tokens statement, ClaimTable table) {
        Map<String, List<String>> values = new HashMap<>();
        Set<List<String>> conditions = new HashSet<>();
        boolean isList = false;
        for (Tokens part : where.stream()
                .filter(each -> !each.isEmpty())
                .flatMap(each -> BooleanExpression.conjuncts(each).stream())
                .map(TermParser::withoutParentheses)
                .toList()) {
            Optional<Equality> test = tests(part)
                    .filter(each -> mayBeKey(each.column(), table) && isPlain(each.value()))
                    .filter(each -> !valuesIn(each.value(), statement).isEmpty())
                    .findFirst();
            if (test.isPresent()) {
                values.put(test.get().column(), valuesIn(test.get().value(), statement));
                isList |= part.hasAny("IN", "ANY", "SOME");
            } else {
                // Each statement has its own alias for the table.
                conditions.add(IntStream.range(0, part.size())
                        .filter(at -> !part.is(at, ".") && !part.is(at + 1, "."))
                        .mapToObj(part::get)
                        .map(token -> valueOf(token, statement).orElseGet(() -> part.nameOf(token)))
                        .toList());
            }
        }
        if (values.keySet().containsAll(table.keyColumns())) {
            if (values.keySet().retainAll(table.keyColumns())) {
                conditions.add(List.of(UNKNOWN));
            }
        } else if (!table.declaredKey().isEmpty()) {
            values.clear();
        }
        return new RowKeys(table, values, isList, conditions);
    }

    /** Returns the ways to read a condition as {@code column = value} or {@code column IN values}. */
    private static Stream<Equality> tests(Tokens part) {
        int operator = TokenCursor.of(part).find(0, part.size(), "=", "IN");
        if (operator <= 0 || operator >= part.size() - 1) {
            return Stream.empty();
        }
        Tokens left = part.part(0, operator);
        Tokens right = part.part(operator + 1, part.size());
        return Stream.concat(test(left, right), test(right, left));
    }

    private static Stream<Equality> test(Tokens column, Tokens value) {
        return TermParser.parse(column) instanceof Term.Column named
                ? Stream.of(new Equality(named.name(), value))
                : Stream.empty();
    }

    private static boolean isPlain(Tokens value) {
        return !value.hasAny("SELECT", "OR", "||");
    }

    /** Without a declared key, any column may be one that does not describe the claim. */
    private static boolean mayBeKey(String column, ClaimTable table) {
        return table.declaredKey().isEmpty()
                ? !List.of(table.epochColumn(), table.statusColumn(), table.leaseColumn())
                        .contains(column)
                : table.declaredKey().contains(column);
    }

    private static List<String> valuesIn(Tokens value, Tokens statement) {
        return value.list().stream()
                .flatMap(token -> valueOf(token, statement).stream())
                .toList();
    }

    private static Optional<String> valueOf(Token token, Tokens statement) {
        return switch (token.kind()) {
            case PARAMETER -> Optional.of(PARAMETER + ordinal(statement, token) + " " + token.value());
            case STRING, NUMBER -> Optional.of("'" + token.value());
            case HOLE -> Optional.of(UNKNOWN);
            case WORD, QUOTED_NAME, SYMBOL, UNTERMINATED -> Optional.empty();
        };
    }

    /** Names each parameter, given its name and ordinal, after the value that the program binds to it. */
    public RowKeys bound(BiFunction<String, Integer, String> names) {
        return renamed(value -> value.startsWith(PARAMETER) && value.contains(" ")
                ? names.apply(
                        value.substring(value.indexOf(' ') + 1),
                        Integer.valueOf(value.substring(1, value.indexOf(' '))))
                : value);
    }

    public RowKeys renamed(UnaryOperator<String> names) {
        Map<String, List<String>> renamed = new HashMap<>();
        values.forEach(
                (column, all) -> renamed.put(column, all.stream().map(names).toList()));
        return new RowKeys(
                table,
                renamed,
                isList,
                conditions.stream()
                        .map(words -> words.stream().map(names).toList())
                        .collect(Collectors.toSet()));
    }

    public Stream<String> names() {
        return values.values().stream().flatMap(List::stream);
    }

    public boolean selectsOneRow() {
        return !values.isEmpty() && !isList;
    }

    /** Whether this query selects only rows whose keys a claim has selected too. */
    public boolean isWithin(RowKeys claim) {
        if (values.isEmpty() || claim.values.isEmpty()) {
            return false;
        } else if (values.containsKey(ANY_COLUMN)) {
            return (claim.values.containsKey(ANY_COLUMN) || table.declaredKey().isEmpty())
                    ? claim.names().anyMatch(name -> has(ANY_COLUMN, name))
                    : claim.names().allMatch(name -> has(ANY_COLUMN, name));
        }
        Predicate<String> agrees = column -> values.getOrDefault(column, List.of()).stream()
                .allMatch(name -> claim.has(column, name) || claim.has(ANY_COLUMN, name));
        return table.declaredKey().isEmpty()
                ? values.keySet().stream().anyMatch(agrees)
                : values.keySet().stream().allMatch(agrees);
    }

    /** Whether each condition apart from the key is one that a query has too. */
    public boolean onlyRepeats(RowKeys query) {
        return query.conditions.containsAll(conditions)
                && conditions.stream().flatMap(List::stream).noneMatch(word -> word.contains(UNKNOWN));
    }

    private boolean has(String column, String name) {
        return !name.contains(UNKNOWN) && values.getOrDefault(column, List.of()).contains(name);
    }

    /** Returns the position of a bind parameter among those of its statement, counted from 0. */
    public static int ordinal(Tokens statement, Token parameter) {
        return (int) statement
                .parameters()
                .filter(token -> token.start() < parameter.start())
                .count();
    }
}
