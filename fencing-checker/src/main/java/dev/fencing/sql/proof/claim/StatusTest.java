package dev.fencing.sql.proof.claim;

import dev.fencing.sql.Tokens;
import dev.fencing.sql.syntax.clauses.BooleanExpression.Operator;
import dev.fencing.sql.syntax.clauses.TokenCursor;
import dev.fencing.sql.tables.ClaimTable;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Determines the {@link RowState states} in which a row can pass a test of its status, such as {@code status = 'NEW'}.
 */
record StatusTest(ClaimTable table, ClaimSetting setting) {

    /**
     * Returns the states that can pass a comparison of the status column with one value, or with an array as in
     * PostgreSQL's {@code status = ANY (…)} and {@code status <> ALL (…)}.
     */
    Predicate<RowState> compared(Operator operator, Tokens value) {
        boolean list = operator == Operator.EQUAL
                ? value.is(0, "ANY") || value.is(0, "SOME")
                : operator == Operator.DIFFERENT && value.is(0, "ALL");
        return list
                ? in(members(StatusValue.withoutCast(value.part(1, value.size()))), operator == Operator.EQUAL)
                : comparedWithAny(operator, literals(value));
    }

    /**
     * Returns the status in a literal such as {@code 'NEW'}, or in a parameter that is bound to a constant. Returns
     * empty for any other expression.
     */
    Optional<String> literal(Tokens value) {
        return StatusValue.literal(setting.inlined(value, table));
    }

    /** The same for a parameter that may be bound to several constants, of which it holds at least one. */
    List<Optional<String>> literals(Tokens value) {
        return setting.choices(value, table).stream().map(this::literal).toList();
    }

    /**
     * Returns the states that can pass {@code status IN (…)}, or {@code status NOT IN (…)} if {@code truth} is false.
     *
     * @param items the {@link #literals} of each item of the list
     */
    Predicate<RowState> in(List<List<Optional<String>>> items, boolean truth) {
        Operator operator = truth ? Operator.EQUAL : Operator.DIFFERENT;
        List<Predicate<RowState>> tests = items.stream()
                .distinct()
                .map(item -> comparedWithAny(operator, item))
                .toList();
        return truth ? RowCondition.any(tests) : RowCondition.all(tests);
    }

    /** Returns the states in which a boolean status column can equal {@code truth}, as in {@code WHERE NOT locked}. */
    Predicate<RowState> is(boolean truth) {
        boolean flag = table.claimedStatuses().size() == 1 && StatusValue.isClaimed("1", table);
        return truth && flag
                ? compared(Operator.EQUAL, Optional.of("1"))
                : compared(truth ? Operator.DIFFERENT : Operator.EQUAL, Optional.of("0"));
    }

    private Predicate<RowState> comparedWithAny(Operator operator, List<Optional<String>> literals) {
        return RowCondition.any(
                literals.stream().map(each -> compared(operator, each)).toList());
    }

    private Predicate<RowState> compared(Operator operator, Optional<String> literal) {
        if (literal.isEmpty()) {
            return operator == Operator.EQUAL ? RowState::expected : RowCondition.ANY;
        }
        boolean admitsFree = operator != Operator.EQUAL || !StatusValue.isClaimed(literal.get(), table);
        Set<String> claimed = table.claimedStatuses().stream()
                .map(StatusValue::normalize)
                .filter(status -> mayHold(status, operator, literal.get()))
                .collect(Collectors.toSet());
        Predicate<RowState> byName =
                JobRow.test(job -> !job.status().equals(JobRow.NULL) && mayHold(job.status(), operator, literal.get()));
        return byName.and(row -> row.status().map(claimed::contains).orElse(admitsFree));
    }

    static boolean mayHold(String status, Operator operator, String value) {
        // Only numeric statuses have a known order. The order of names depends on the collation or enum type, so assume
        // that < and > may both be true for two different names.
        Optional<Integer> order = status.equals(value)
                ? Optional.of(0)
                : StatusValue.number(status)
                        .flatMap(one -> StatusValue.number(value).map(one::compareTo));
        return switch (operator) {
            case EQUAL -> status.equals(value);
            case DIFFERENT -> !status.equals(value);
            case LESS -> order.orElse(-1) < 0;
            case LESS_OR_EQUAL -> order.orElse(-1) <= 0;
            case GREATER -> order.orElse(1) > 0;
            case GREATER_OR_EQUAL -> order.orElse(1) >= 0;
        };
    }

    private List<List<Optional<String>>> members(Tokens array) {
        TokenCursor cursor = TokenCursor.of(array);
        if (array.is(0, "ARRAY") && array.is(1, "[") && cursor.groupEnd(1) == array.size() - 1) {
            return cursor.split(2, array.size() - 1).stream()
                    .map(this::literals)
                    .toList();
        }
        return StatusValue.literal(array)
                .filter(text -> text.matches("\\{[^{}\\\\]*}"))
                .map(text -> Stream.of(text.substring(1, text.length() - 1).split(",", -1))
                        .map(each -> List.of(
                                Optional.of(StatusValue.normalize(each.strip().replace("\"", "")))))
                        .toList())
                .orElse(List.of(List.of(Optional.empty())));
    }
}
