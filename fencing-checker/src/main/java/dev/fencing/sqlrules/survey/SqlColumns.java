package dev.fencing.sqlrules.survey;

import dev.fencing.sql.BoundValue;
import dev.fencing.sql.SqlText;
import dev.fencing.sql.Token;
import dev.fencing.sql.TokenKind;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.proof.claim.RowKeys;
import dev.fencing.sqlrules.context.SeenUpdate;
import dev.fencing.sqlrules.parse.ParsedSql;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Reads what an SQL or JPQL statement stores and tests, without a declaration. */
public final class SqlColumns {
    /** Gives the value of a bind parameter, by its name or its position from 0. */
    public interface Parameters {
        StoredValue value(String name, int position);
    }

    static final String[] CLOCKS = {
        "NOW",
        "CURRENT_TIMESTAMP",
        "CLOCK_TIMESTAMP",
        "STATEMENT_TIMESTAMP",
        "UTC_TIMESTAMP",
        "LOCALTIMESTAMP",
        "LOCAL",
        "SYSDATE",
        "SYSTIMESTAMP",
        "GETDATE",
        "SYSUTCDATETIME"
    };

    private final Tokens all;
    private final Function<Token, Optional<BoundValue>> bound;
    private final UnaryOperator<String> columns;
    private final Parameters parameters;
    private final boolean joinsGivenRows;

    /** @param columns gives the column for a name in the statement */
    public SqlColumns(SeenUpdate update, UnaryOperator<String> columns, Parameters parameters) {
        // For a mapper's method the check evaluates each caller in full, which is too slow for all tables.
        this(
                update.statement(),
                update.method().isPresent() ? token -> Optional.empty() : update.bound(),
                columns,
                parameters);
    }

    public SqlColumns(ParsedSql query, UnaryOperator<String> columns, Parameters parameters) {
        this(query.tokens(), token -> Optional.empty(), columns, parameters);
    }

    private SqlColumns(
            Tokens all,
            Function<Token, Optional<BoundValue>> bound,
            UnaryOperator<String> columns,
            Parameters parameters) {
        this.all = all;
        this.bound = bound;
        this.columns = columns;
        this.parameters = parameters;
        this.joinsGivenRows = IntStream.range(0, all.size()).anyMatch(at -> beginsGivenRows(all, at));
    }

    /** Reads a write. {@code others} are the tests that Java or a query builder adds to its SQL. */
    public SurveyedStatement write(SeenUpdate update, String method, List<ColumnTest> others) {
        Map<String, Supplier<StoredValue>> stores = new LinkedHashMap<>();
        update.assignments()
                .forEach(each ->
                        stores.put(columns.apply(each.column()), StoredValue.lazily(() -> stored(each.value()))));
        return new SurveyedStatement(
                update.onlyInserts()
                        ? SurveyedStatement.Kind.INSERT
                        : stores.isEmpty() ? SurveyedStatement.Kind.DELETE : SurveyedStatement.Kind.UPDATE,
                new SurveyedStatement.Source(
                        update.path(), update.start(), method, all.shown().replace(SqlText.HOLE, '…')),
                stores,
                Stream.concat(tests().stream(), others.stream()).toList());
    }

    public List<ColumnTest> tests() {
        List<ColumnTest> tests = new ArrayList<>();
        boolean isCondition = false;
        for (int i = 0; i < all.size(); i++) {
            // MySQL's upsert has its condition in IF(…).
            isCondition = all.isAny(i, "WHERE", "IF")
                    || (all.is(0, "MERGE") && all.is(i, "ON"))
                    || (isCondition && !all.isAny(i, "SET", "ORDER"));
            if (isCondition
                    && all.get(i).isName()
                    && !all.isAny(i + 1, ".", "(")
                    && !all.isAny(i, CLOCKS)
                    && !all.isAny(i - 1, "::", "AS", "LOCAL")) {
                addTests(i, tests);
            }
        }
        return tests;
    }

    /** The keys of a batch may be passed as rows: {@code FROM unnest(?)} or {@code USING (VALUES (?), (?))}. */
    private static boolean beginsGivenRows(Tokens all, int at) {
        boolean isFunction =
                all.is(at + 2, "(") && (all.isAny(at, "FROM", "USING", "JOIN") || all.is(at + 1, "UNNEST"));
        return (isFunction || (all.is(at, "(") && all.is(at + 1, "VALUES")))
                && IntStream.range(at, all.size())
                        .takeWhile(i -> !all.is(i, ")"))
                        .anyMatch(i -> all.get(i).kind() == TokenKind.PARAMETER
                                || all.get(i).kind() == TokenKind.HOLE);
    }

    private void addTests(int name, List<ColumnTest> tests) {
        String column = columns.apply(all.nameOf(all.get(name)));
        int before = all.is(name - 1, ".") ? name - 3 : name - 1;
        // In status::text and CAST(status AS text), the operator follows the type.
        int at = all.is(name + 1, "::") ? name + 2 : all.is(name + 1, "AS") && all.is(name + 3, ")") ? name + 3 : name;
        if (all.is(before, "OR")
                && !tests.isEmpty()
                && !tests.get(tests.size() - 1).column().equals(column)
                && tests.get(tests.size() - 1).kind() == ColumnTest.Kind.EQUALS) {
            tests.add(new ColumnTest(column, ColumnTest.Kind.ALTERNATIVE));
        }
        if (all.is(at + 1, "=") && !all.is(at + 3, "SELECT")) {
            tests.add(equality(column, at + 2));
        } else if (before > 0
                && all.is(before, "=")
                && (all.get(before - 1).kind() != TokenKind.WORD || (all.is(before - 2, ".") && joinsGivenRows))) {
            tests.add(equality(column, before - 1));
        } else if (all.is(at + 1, "IN") && (!all.is(at + 2, "(") || (all.is(at + 3, "SELECT") && joinsGivenRows))) {
            tests.add(equality(column, at + 2));
        } else if (all.is(at + 1, "IN") && !all.is(at + 3, "SELECT")) {
            IntStream.range(at + 2, all.size())
                    .takeWhile(i -> !all.is(i, ")"))
                    .filter(i -> all.isAny(i, "(", ","))
                    .forEach(i -> tests.add(equality(column, i + 1)));
        } else if (all.is(at + 1, "IS") && all.is(at + 2, "NULL")) {
            tests.add(new ColumnTest(column, ColumnTest.Kind.IS_NULL));
        } else if (isLess(at, before)) {
            tests.add(new ColumnTest(column, ColumnTest.Kind.LESS));
        }
    }

    /** Recognises {@code at < x}, {@code at + timeout < x}, {@code x > at} and {@code x - at > timeout}. */
    private boolean isLess(int at, int before) {
        int next = at + 1;
        if (all.isAny(next, "+", ",", ")")) {
            next = all.find(next, "<", "<=", ">", ">=", "=", "AND", "OR");
        }
        if (all.isAny(next, "<", "<=")) {
            return next + 1 < all.size() && all.get(next + 1).kind() != TokenKind.NUMBER;
        }
        return all.isAny(before, ">", ">=")
                || (all.isAny(next, ">", ">=")
                        && (all.is(before, "-") || (before > 2 && all.isAny(before - 3, "TIMESTAMPDIFF", "DATEDIFF"))));
    }

    private ColumnTest equality(String column, int value) {
        return new ColumnTest(column, ColumnTest.Kind.EQUALS, StoredValue.lazily(() -> {
            StoredValue found = first(all.part(Math.min(value, all.size()), all.size()));
            return found.equals(StoredValue.UNKNOWN)
                            && all.is(value + 1, ".")
                            && all.get(value).isName()
                            && !joinsGivenRows
                    ? StoredValue.of(StoredValue.Kind.JOINED)
                    : found;
        }));
    }

    private StoredValue stored(Tokens value) {
        if (value.is(0, "CASE")) {
            return IntStream.range(0, value.size())
                    .filter(i -> value.isAny(i, "THEN", "ELSE"))
                    .mapToObj(i -> first(value.part(i + 1, value.size())))
                    .reduce(StoredValue::or)
                    .orElse(StoredValue.UNKNOWN);
        } else if (value.hasAny(CLOCKS) || value.hasAny("INTERVAL")) {
            return StoredValue.of(
                    value.hasAny("+", "DATE_ADD", "DATEADD", "TIMESTAMPADD")
                            ? StoredValue.Kind.LATER
                            : StoredValue.Kind.NOW);
        } else if (value.hasAny("NEXTVAL", "NEXT")
                || (value.hasAny("+")
                        && value.list().stream()
                                .anyMatch(each -> each.kind() == TokenKind.NUMBER
                                        && each.value().equals("1")))) {
            return StoredValue.of(StoredValue.Kind.INCREMENT);
        } else if (value.hasAny("GEN_RANDOM_UUID", "UUID_GENERATE_V4", "RANDOM_UUID", "NEWID", "SYS_GUID")
                || (value.is(0, "UUID") && value.is(1, "("))) {
            return StoredValue.of(StoredValue.Kind.RANDOM);
        }
        return value.hasAny("+", "||") ? StoredValue.UNKNOWN : first(value);
    }

    /** Returns the value with which some tokens begin. */
    private StoredValue first(Tokens value) {
        int start = value.is(0, "CAST") ? 2 : 0;
        int last = start;
        while (value.is(last + 1, ".")) {
            last += 2;
        }
        if (last >= value.size()) {
            return StoredValue.UNKNOWN;
        }
        Token token = value.get(last);
        if (token.kind() == TokenKind.PARAMETER) {
            return parameter(token);
        }
        // JPQL names an enum constant with its class, and a column with an alias.
        boolean isEnum = last > start + 2
                ? Character.isUpperCase(token.value().codePoints().findFirst().orElse(0))
                : last > start && value.get(start).value().matches("[A-Z].*[a-z].*");
        return isEnum
                        || token.kind() == TokenKind.STRING
                        || token.kind() == TokenKind.NUMBER
                        || value.isAny(last, "TRUE", "FALSE", "NULL")
                ? literal(isEnum ? TokenKind.STRING : token.kind(), token.value())
                : StoredValue.UNKNOWN;
    }

    private StoredValue parameter(Token token) {
        BoundValue value = bound.apply(token).orElse(BoundValue.named(""));
        if (value.kind() == BoundValue.Kind.UNIQUE) {
            return StoredValue.of(StoredValue.Kind.RANDOM);
        }
        return Stream.concat(value.constant().stream(), value.choices().stream())
                .map(each -> literal(each.kind(), each.value()))
                .reduce(StoredValue::or)
                .orElseGet(() -> parameters.value(token.value(), RowKeys.ordinal(all, token)));
    }

    private static StoredValue literal(TokenKind kind, String text) {
        if (kind != TokenKind.WORD) {
            return StoredValue.constant(text);
        }
        return text.equalsIgnoreCase("null")
                ? StoredValue.of(StoredValue.Kind.NULL)
                : StoredValue.constant(text.toLowerCase(Locale.ROOT));
    }
}
