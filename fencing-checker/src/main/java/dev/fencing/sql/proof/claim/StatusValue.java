package dev.fencing.sql.proof.claim;

import dev.fencing.sql.Tokens;
import dev.fencing.sql.proof.Scope;
import dev.fencing.sql.proof.Term;
import dev.fencing.sql.proof.TermParser;
import dev.fencing.sql.syntax.clauses.CaseExpression;
import dev.fencing.sql.syntax.clauses.TokenCursor;
import dev.fencing.sql.tables.ClaimTable;
import java.math.BigDecimal;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The kind of value that a write stores in a claim table's status column. The constants are ordered from least to most
 * likely to claim the job.
 */
enum StatusValue {
    FREE,

    /** The write leaves the status unchanged. */
    KEPT,
    UNKNOWN,
    CLAIMED;

    private static final int MAX_DEPTH = 8;
    private static final Pattern NUMBER = Pattern.compile("-?\\d{1,30}(\\.\\d{1,30})?");

    static StatusValue of(Tokens value, ClaimTable table, Scope scope) {
        return outcomes(value, scope)
                .map(each -> ofOutcome(each, table, scope))
                .max(Comparator.naturalOrder())
                .orElse(UNKNOWN);
    }

    /** Returns the expressions whose value an expression may have, such as the branches of a CASE. */
    static Stream<Tokens> outcomes(Tokens value, Scope scope) {
        return outcomes(value, scope, 0);
    }

    private static Stream<Tokens> outcomes(Tokens expression, Scope scope, int depth) {
        Tokens value = withoutCast(expression);
        return derived(TermParser.parse(value), scope)
                .or(() -> CaseExpression.exhaustiveBranches(value)
                        .map(all ->
                                all.stream().map(CaseExpression.Branch::value).toList()))
                .filter(branches -> depth < MAX_DEPTH && !branches.isEmpty())
                .map(branches -> branches.stream().flatMap(each -> outcomes(each, scope, depth + 1)))
                .orElseGet(() -> Stream.of(value));
    }

    private static StatusValue ofOutcome(Tokens value, ClaimTable table, Scope scope) {
        Optional<String> literal = literal(value);
        if (literal.isPresent()) {
            return isClaimed(literal.get(), table) ? CLAIMED : FREE;
        }
        Term term = TermParser.parse(value);
        if (term instanceof Term.Null || term instanceof Term.Default) {
            return FREE;
        }
        return scope.isColumn(term, table.statusColumn()) ? KEPT : UNKNOWN;
    }

    static boolean isClaimed(String literal, ClaimTable table) {
        return table.claimedStatuses().stream().map(StatusValue::normalize).anyMatch(literal::equals);
    }

    /** If the expression is a literal, returns its value in the form that {@link #normalize} gives it. */
    static Optional<String> literal(Tokens expression) {
        Tokens value = withoutCast(expression);
        if (value.size() == 1 && (value.is(0, "TRUE") || value.is(0, "FALSE"))) {
            return Optional.of(normalize(value.get(0).value()));
        }
        Term term = TermParser.parse(value).withoutCasts(type -> true);
        if (term instanceof Term.Text text) {
            return Optional.of(normalize(text.value()));
        }
        return term instanceof Term.Numeral numeral ? Optional.of(normalize(numeral.text())) : Optional.empty();
    }

    /**
     * Returns the form in which statuses are compared: lower case, with one spelling for each boolean and number. For
     * example, {@code TRUE}, {@code t} and {@code 1.0} all become {@code 1}.
     */
    static String normalize(String status) {
        String lower = status.toLowerCase(Locale.ROOT);
        return switch (lower) {
            case "true", "t" -> "1";
            case "false", "f" -> "0";
            default ->
                number(lower)
                        .map(each -> each.stripTrailingZeros().toPlainString())
                        .orElse(lower);
        };
    }

    static Optional<BigDecimal> number(String status) {
        return NUMBER.matcher(status).matches() ? Optional.of(new BigDecimal(status)) : Optional.empty();
    }

    /**
     * Returns the expressions that supply a column of a derived table or of the row that an upsert tries to insert. For
     * {@code EXCLUDED.status}, these are the statuses in the VALUES clause.
     */
    static Optional<List<Tokens>> derived(Term term, Scope scope) {
        if (term instanceof Term.Incoming incoming) {
            return scope.derivedValues(Scope.INCOMING, incoming.column());
        }
        return term instanceof Term.Column column ? scope.derivedValues(column) : Optional.empty();
    }

    static Tokens withoutCast(Tokens expression) {
        Tokens value = TermParser.withoutParentheses(expression);
        TokenCursor cursor = TokenCursor.of(value);
        int size = value.size();
        if (value.is(0, "CAST") && cursor.endsWithParentheses(1)) {
            return TermParser.withoutParentheses(value.part(2, cursor.find(2, size - 1, "AS")));
        }
        int cast = cursor.find(0, size, "::");
        boolean onlyType = value.part(cast, size).list().stream()
                .allMatch(token ->
                        token.isName() || Stream.of("::", ".", "[", "]").anyMatch(token::is));
        return onlyType ? TermParser.withoutParentheses(value.part(0, cast)) : value;
    }
}
