package dev.fencing.sql.proof.claim;

import dev.fencing.sql.Token;
import dev.fencing.sql.TokenKind;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.proof.Scope;
import dev.fencing.sql.proof.TermParser;
import dev.fencing.sql.syntax.clauses.Query;
import dev.fencing.sql.syntax.clauses.Select;
import dev.fencing.sql.syntax.clauses.TokenCursor;
import dev.fencing.sql.syntax.procedural.RoutineVariables;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** Parses a SQL time expression, such as {@code now() - INTERVAL '1 minute'}, into a {@link RelativeTime}. */
final class RelativeTimeParser {

    private static final Set<String> CLOCKS = Set.of(
            "now",
            "clock_timestamp",
            "statement_timestamp",
            "transaction_timestamp",
            "current_timestamp",
            "current_date",
            "curdate",
            "localtimestamp",
            "localtime",
            "sysdate",
            "systimestamp",
            "sysdatetime",
            "sysutcdatetime",
            "sysdatetimeoffset",
            "getdate",
            "getutcdate",
            "utc_timestamp",
            "unix_timestamp",
            "unixepoch");

    private final Scope scope;
    private final Predicate<Tokens> isLease;

    /**
     * How many more subexpressions may be parsed. The limit is needed because SQL variables may refer to each other in
     * a cycle. Once it is used up, the result is {@link RelativeTime#UNKNOWN}.
     */
    private int budget = 64;

    private RelativeTimeParser(Scope scope, Predicate<Tokens> isLease) {
        this.scope = scope;
        this.isLease = isLease;
    }

    static RelativeTime parse(Tokens value, Scope scope, Predicate<Tokens> isLease) {
        return new RelativeTimeParser(scope, isLease).parse(value);
    }

    private RelativeTime parse(Tokens expression) {
        Tokens value = TermParser.withoutParentheses(expression);
        TokenCursor cursor = TokenCursor.of(value);
        int size = value.size();
        if (size == 0 || !cursor.isBalanced() || --budget < 0) {
            return RelativeTime.UNKNOWN;
        }
        int operator = 0;
        for (int i = 0; i < size; i = cursor.next(i)) {
            operator = RelativeTime.isAdditive(value, i) ? i : operator;
        }
        if (operator > 0) {
            Tokens left = value.part(0, operator);
            Tokens right = value.part(operator + 1, size);
            RelativeTime first = parse(left);
            return first.base() == RelativeTime.Base.UNKNOWN && value.is(operator, "+")
                    ? parse(right).shifted(left, false)
                    : first.shifted(right, value.is(operator, "-"));
        }
        // Look through conversions of the unit, type or time zone, such as t * 1000 or t AT TIME ZONE 'UTC'.
        if (size > 2 && (value.is(size - 2, "*") || value.is(size - 2, "/")) && isNumber(value, size - 1)) {
            return parse(value.part(0, size - 2));
        }
        if (isNumber(value, 0) && value.is(1, "*")) {
            return parse(value.part(2, size));
        }
        int conversion = cursor.find(0, size, "::", "AT", "AS");
        if (conversion > 0 && conversion < size) {
            return parse(value.part(0, conversion)).shifted(value.is(conversion + 1, "DATE"), false);
        }
        if (value.is(0, "EPOCH") && value.is(1, "FROM")) {
            return parse(value.part(2, size));
        }
        if (value.is(1, "SELECT") && cursor.endsWithParentheses(0)) {
            return Query.of(value).onlyBranch().map(this::selected).orElse(RelativeTime.UNKNOWN);
        }
        if (value.is(1, "FN") && cursor.groupEnd(0) == size - 1) {
            // Look through JDBC's escape syntax, as in {fn NOW()}.
            return parse(value.part(2, size - 1));
        }
        int open = value.is(1, ".") ? 3 : 1;
        if (cursor.endsWithParentheses(open) && !value.is(0, "VALUES") && !value.is(0, "VALUE")) {
            return call(value.nameOf(value.get(open - 1)), cursor.split(open + 1, size - 1));
        }
        return atom(value);
    }

    /**
     * Parses the value of a subquery, such as {@code (SELECT systimestamp FROM dual)}. A subquery that reads a table is
     * accepted only if it applies a duration, as in {@code (SELECT now() - grace FROM settings)}. A lease column in it
     * belongs to that table, and not to the row that is being tested.
     */
    private RelativeTime selected(Select select) {
        if (select.items().size() != 1) {
            return RelativeTime.UNKNOWN;
        }
        RelativeTime time = parse(select.items().get(0).value());
        Tokens from = select.from().tokens();
        boolean constant = (from.isEmpty() || (from.size() == 1 && from.is(0, "DUAL")))
                && select.where().isEmpty()
                && select.tail().isEmpty();
        return constant || (time.hasDuration() && time.base() != RelativeTime.Base.LEASE) ? time : RelativeTime.UNKNOWN;
    }

    private RelativeTime atom(Tokens value) {
        if (isLease.test(value)) {
            return RelativeTime.of(RelativeTime.Base.LEASE);
        }
        // JPQL and HQL also have clocks of two words, such as LOCAL DATETIME.
        if (value.size() == 2
                && value.isAny(0, "LOCAL", "OFFSET", "CURRENT")
                && value.isAny(1, "DATETIME", "TIMESTAMP", "DATE")) {
            return RelativeTime.of(RelativeTime.Base.DATABASE_CLOCK);
        }
        if (value.size() > 1) {
            return StatusValue.derived(TermParser.parse(value), scope)
                    .filter(rows -> rows.size() == 1)
                    .map(rows -> parse(rows.get(0)))
                    .orElse(RelativeTime.UNKNOWN);
        }
        Token token = value.get(0);
        String name = value.nameOf(token);
        RoutineVariables variables = scope.epochNames().writeScope().variables();
        if (token.kind() == TokenKind.STRING) {
            return name.equals("now") ? RelativeTime.of(RelativeTime.Base.DATABASE_CLOCK) : RelativeTime.UNKNOWN;
        }
        if (variables.value(name).isPresent()) {
            return parse(variables.value(name).orElseThrow());
        }
        if (token.kind() == TokenKind.PARAMETER
                || token.kind() == TokenKind.HOLE
                || scope.epochNames().isEpochVariable(name)) {
            return RelativeTime.of(RelativeTime.Base.CALLER);
        }
        return token.kind() == TokenKind.WORD && CLOCKS.contains(name)
                ? RelativeTime.of(RelativeTime.Base.DATABASE_CLOCK)
                : RelativeTime.UNKNOWN;
    }

    private RelativeTime call(String name, List<Tokens> arguments) {
        if (CLOCKS.contains(name) && arguments.stream().allMatch(each -> each.size() == 1 && isNumber(each, 0))) {
            return RelativeTime.of(RelativeTime.Base.DATABASE_CLOCK);
        }
        if (arguments.isEmpty()) {
            return RelativeTime.UNKNOWN;
        }
        Tokens first = arguments.get(0);
        Tokens last = arguments.get(arguments.size() - 1);
        return switch (name) {
            case "trunc", "date", "floor" -> parse(first).shifted(true, false);
            case "date_trunc" -> parse(last).shifted(true, false);
            case "coalesce", "ifnull", "nvl", "isnull" -> parse(first).orDefault();
            case "datetime", "julianday", "unixepoch" -> modified(arguments, 0, false);
            case "date_add", "adddate", "addtime" -> modified(arguments, 0, false);
            case "date_sub", "date_subtract", "subdate", "subtime" -> modified(arguments, 0, true);
            case "strftime" -> modified(arguments, 1, false);
            case "dateadd", "timestampadd" ->
                arguments.size() == 3 ? parse(last).shifted(arguments.get(1), false) : RelativeTime.UNKNOWN;
            case "datediff", "datediff_big", "timestampdiff" ->
                arguments.size() == 3 && arguments.get(1).asWritten().contains("'1970")
                        ? parse(last)
                        : RelativeTime.UNKNOWN;
            case "timezone", "date_part", "convert" -> parse(last);
            case "convert_tz", "round", "from_tz" -> parse(first);
            // Assume that any other function of one argument only converts a time, as CAST, EXTRACT and SYS_EXTRACT_UTC
            // do. AGE is the exception: a later time has a smaller age.
            default -> arguments.size() == 1 && !name.equals("age") ? parse(first) : RelativeTime.UNKNOWN;
        };
    }

    private RelativeTime modified(List<Tokens> arguments, int time, boolean subtracted) {
        RelativeTime result = time < arguments.size() ? parse(arguments.get(time)) : RelativeTime.UNKNOWN;
        for (int i = time + 1; i < arguments.size(); i++) {
            Tokens modifier = arguments.get(i);
            // Skip one-word modifiers, as in SQLite's datetime('now', 'utc'): they are not durations.
            result = modifier.asWritten().matches("'[a-z]+'") ? result : result.shifted(modifier, subtracted);
        }
        return result;
    }

    private static boolean isNumber(Tokens tokens, int i) {
        return tokens.get(i).kind() == TokenKind.NUMBER;
    }
}
