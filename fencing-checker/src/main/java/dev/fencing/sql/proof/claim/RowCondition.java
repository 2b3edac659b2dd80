package dev.fencing.sql.proof.claim;

import dev.fencing.sql.TokenKind;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.proof.EpochBoundsInference;
import dev.fencing.sql.proof.EpochUse;
import dev.fencing.sql.proof.Scope;
import dev.fencing.sql.proof.Term;
import dev.fencing.sql.proof.TermParser;
import dev.fencing.sql.syntax.clauses.BooleanExpression;
import dev.fencing.sql.syntax.clauses.BooleanExpression.Operator;
import dev.fencing.sql.syntax.clauses.InPredicate;
import dev.fencing.sql.syntax.clauses.TokenCursor;
import dev.fencing.sql.syntax.clauses.TruthPredicate;
import dev.fencing.sql.tables.ClaimTable;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Determines the {@link RowState states} in which a claim table's row can satisfy a SQL condition. A part of the
 * condition that cannot be parsed rules out no state.
 */
final class RowCondition {

    static final Predicate<RowState> ANY = row -> true;

    private final ClaimTable table;
    private final Scope scope;
    private final RowChange change;
    private final PriorLocks locked;
    private final Function<Term, Optional<String>> columns;
    private final Optional<List<EpochUse>> uses;
    private final StatusTest status;

    /**
     * Creates an analyser for the conditions of one statement or subquery, whose names {@code scope} resolves.
     *
     * @param columns maps a name in a condition to the claim table's column that it refers to, if any
     * @param uses collects the parameters that the epoch is compared with; empty if the values bound to them cannot be
     *     checked
     */
    RowCondition(
            Scope scope,
            RowChange change,
            PriorLocks locked,
            Function<Term, Optional<String>> columns,
            Optional<List<EpochUse>> uses) {
        this.table = change.table();
        this.scope = scope;
        this.change = change;
        this.locked = locked;
        this.columns = columns;
        this.uses = uses;
        this.status = new StatusTest(table, locked.setting());
    }

    static Predicate<RowState> all(List<Predicate<RowState>> parts) {
        return row -> parts.stream().allMatch(part -> part.test(row));
    }

    static Predicate<RowState> any(List<Predicate<RowState>> parts) {
        return row -> parts.stream().anyMatch(part -> part.test(row));
    }

    Predicate<RowState> where(Tokens condition) {
        return admitted(scope.condition(condition), true, false);
    }

    /** Returns the states of a job's row in which the condition can be false or NULL. */
    Predicate<RowState> whereNot(Tokens condition) {
        return admitted(scope.condition(condition), false, true);
    }

    /**
     * Returns the states of a job's row in which the condition can have the value {@code truth} or, if
     * {@code orUnknown} is true, can be NULL.
     */
    private Predicate<RowState> admitted(BooleanExpression expression, boolean truth, boolean orUnknown) {
        Function<List<BooleanExpression>, List<Predicate<RowState>>> each = parts ->
                parts.stream().map(part -> admitted(part, truth, orUnknown)).toList();
        if (expression instanceof BooleanExpression.And and) {
            return truth ? all(each.apply(and.parts())) : and.certain() ? any(each.apply(and.parts())) : ANY;
        }
        if (expression instanceof BooleanExpression.Or or) {
            return truth ? any(each.apply(or.parts())) : or.certain() ? all(each.apply(or.parts())) : ANY;
        }
        if (expression instanceof BooleanExpression.Not not) {
            return admitted(not.part(), !truth, orUnknown);
        }
        if (expression instanceof BooleanExpression.Is is) {
            return is.negated() == truth
                    ? admitted(is.part(), !is.truth(), true)
                    : admitted(is.part(), is.truth(), false);
        }
        Predicate<RowState> admitted = atom(expression, truth, orUnknown);
        if (uses.isEmpty() || orUnknown) {
            return admitted;
        }
        Optional<List<EpochUse>> compared = new EpochBoundsInference(scope)
                .known(expression, truth).equal().values().stream().findFirst();
        compared.ifPresent(uses.get()::addAll);
        return compared.isPresent() ? admitted.and(RowState::ownEpoch) : admitted;
    }

    private Predicate<RowState> atom(BooleanExpression expression, boolean truth, boolean orUnknown) {
        if (expression instanceof BooleanExpression.Comparison comparison) {
            Operator operator =
                    truth ? comparison.operator() : comparison.operator().negated();
            return compared(comparison.left(), operator, comparison.right(), orUnknown)
                    .and(compared(comparison.right(), operator.mirrored(), comparison.left(), orUnknown))
                    .and(orUnknown ? ANY : stored(comparison.left(), operator, comparison.right()))
                    .and(orUnknown ? ANY : stored(comparison.right(), operator.mirrored(), comparison.left()));
        }
        if (expression instanceof BooleanExpression.Distinction distinction) {
            // A NULL can pass this test, although it passes no comparison.
            Predicate<RowState> compared = atom(distinction.asComparison(distinction.equal() == truth), true, false);
            return row -> compared.test(row.withoutNulls());
        }
        if (expression instanceof BooleanExpression.Between between) {
            Predicate<RowState> low = atom(
                    new BooleanExpression.Comparison(between.operand(), Operator.GREATER_OR_EQUAL, between.low()),
                    between.negated() != truth,
                    orUnknown);
            Predicate<RowState> high = atom(
                    new BooleanExpression.Comparison(between.operand(), Operator.LESS_OR_EQUAL, between.high()),
                    between.negated() != truth,
                    orUnknown);
            return between.negated() != truth ? low.and(high) : low.or(high);
        }
        if (expression instanceof BooleanExpression.NullTest test) {
            return test.negated() == truth
                    ? isNotNull(test.operand())
                    : isNull(test.operand()).and(JobRow.test(column(test.operand()), JobRow.NULL::equals));
        }
        return expression instanceof BooleanExpression.Opaque opaque
                        && opaque.why().isEmpty()
                ? other(opaque.tokens(), truth, orUnknown)
                : ANY;
    }

    private Predicate<RowState> compared(Tokens left, Operator operator, Tokens right, boolean orUnknown) {
        if (isStatus(left)) {
            return orNull(
                    status.compared(operator, right),
                    orUnknown || column(StatusValue.withoutCast(left)).isEmpty());
        }
        if (operator == Operator.EQUAL) {
            return orUnknown
                    ? ANY
                    : column(left)
                            .map(name -> locked.equalTo(name, right, scope))
                            .orElseGet(() -> inQuery(left, right));
        }
        if (operator == Operator.LESS || operator == Operator.LESS_OR_EQUAL) {
            return expired(left, right, false, orUnknown);
        }
        // Recognise an expiry test of the form now() - lease > timeout. The form with >= is not accepted: the database
        // may round a short difference down to 0, so the test could pass while the lease is running.
        boolean overdue = operator == Operator.GREATER
                && !RelativeTime.UNKNOWN.shifted(right, false).mayBeEarlier();
        return overdue
                ? TimeBetween.parse(left)
                        .map(time -> expired(time.from(), time.to(), !RelativeTime.isZero(right), orUnknown))
                        .orElse(ANY)
                : ANY;
    }

    /**
     * Returns the states in which the time {@code earlier} can be before the time {@code later}. States are ruled out
     * only if this is an expiry test, such as {@code lease_until < now()}.
     *
     * @param requiresGap whether the condition also requires a gap between those times, as in {@code now() - locked_at
     *     > :timeout}
     */
    private Predicate<RowState> expired(Tokens earlier, Tokens later, boolean requiresGap, boolean orUnknown) {
        RelativeTime lease = RelativeTimeParser.parse(earlier, scope, this::isLease);
        if (!lease.isLeaseOrLater()) {
            return ANY;
        }
        RelativeTime time = RelativeTimeParser.parse(later, scope, this::isLease);
        boolean timeout = requiresGap || lease.hasDuration() || (time.hasDuration() && !time.mayBeLater());
        // A comparison with a time that the application passes counts as an expiry test, except in SET lease = :until
        // WHERE lease < :until, which only keeps the lease from getting shorter.
        boolean byCaller = time.base() == RelativeTime.Base.CALLER
                && (timeout
                        || change.to(table.leaseColumn())
                                .noneMatch(each -> locked.setting().isSame(each.value(), later)));
        if (!time.isNowOrEarlier() && !byCaller) {
            return ANY;
        }
        // "locked_at < now()" subtracts no timeout, so it also matches the recent heartbeat of a live worker. For
        // "locked_at < :cutoff", assume that the application has subtracted a timeout, unless :cutoff is known to be
        // the current time.
        boolean admitsRecent = !timeout && (!byCaller || locked.setting().isPresentTime(later));
        return row -> switch (row.lease()) {
            case EXPIRED -> true;
            case JUST_PASSED -> admitsRecent;
            case EXPIRED_FOR_CALLER -> byCaller;
            case NULL -> orUnknown || lease.defaulted();
            case RUNNING -> false;
        };
    }

    /** Returns the states in which a comparison can be true of a value that an earlier step has stored. */
    private Predicate<RowState> stored(Tokens left, Operator operator, Tokens right) {
        if (isLease(left) && (operator == Operator.GREATER || operator == Operator.GREATER_OR_EQUAL)) {
            // A paused worker binds a time that has long passed, so only the database's clock shows a running lease.
            RelativeTime time = RelativeTimeParser.parse(right, scope, this::isLease);
            if (time.base() == RelativeTime.Base.DATABASE_CLOCK && (!time.mayBeEarlier() || table.hasHeartbeat())) {
                return JobRow.test(job -> job.lease() == RowState.Lease.RUNNING);
            }
        }
        return column(left).isEmpty() ? ANY : stored(left, operator, status.literal(right));
    }

    private Predicate<RowState> stored(Tokens column, Operator operator, Optional<String> literal) {
        return isNotNull(column)
                .and(JobRow.test(
                        column(column),
                        value -> value.equals(JobRow.OTHER)
                                || literal.isEmpty()
                                || StatusTest.mayHold(value, operator, literal.get())));
    }

    private Predicate<RowState> isNotNull(Tokens operand) {
        return isLease(operand)
                ? JobRow.test(job -> job.lease() != RowState.Lease.NULL)
                : JobRow.test(column(operand), value -> !value.equals(JobRow.NULL));
    }

    private Predicate<RowState> isNull(Tokens operand) {
        if (isStatus(operand)) {
            return RowState::mayHaveNullStatus;
        }
        if (isLease(operand)) {
            return row -> row.lease() == RowState.Lease.NULL;
        }
        return column(operand).filter(change::mayStoreHolder).isPresent() ? RowState::vacant : ANY;
    }

    /**
     * Returns the states that can pass a test which is not a comparison: {@code x IN (…)}, {@code status IS TRUE}, or a
     * boolean status column on its own.
     */
    private Predicate<RowState> other(Tokens tokens, boolean truth, boolean orUnknown) {
        Optional<InPredicate> in = InPredicate.of(tokens);
        if (in.isPresent()) {
            return in(in.get(), in.get().negated() != truth, orUnknown);
        }
        int last = tokens.size() - 1;
        if (tokens.is(last - 1, "IN") && tokens.get(last).kind() == TokenKind.PARAMETER) {
            // JPQL needs no parentheses around a list, as in status IN :finished.
            boolean isNegated = tokens.is(last - 2, "NOT");
            if (!isNegated && truth && !orUnknown && !isStatus(tokens.part(0, last - 1))) {
                return inQuery(tokens.part(0, last - 1), tokens.part(last, last + 1));
            }
            List<Optional<String>> values = status.literals(tokens.part(last, last + 1));
            return isStatus(tokens.part(0, last - (isNegated ? 2 : 1)))
                            && values.stream().allMatch(Optional::isPresent)
                    ? orNull(status.in(List.of(values), isNegated != truth), orUnknown)
                    : ANY;
        }
        Optional<TruthPredicate> test = TruthPredicate.of(tokens);
        if (test.isPresent()) {
            boolean holds = test.get().negated() != truth;
            return isStatus(test.get().operand()) ? orNull(status.is(test.get().truth() == holds), !holds) : ANY;
        }
        boolean otherTest = TokenCursor.of(tokens).find(0, tokens.size(), "IN", "IS") < tokens.size();
        if (!otherTest && isStatus(tokens)) {
            return orNull(status.is(truth), orUnknown);
        }
        return otherTest || orUnknown
                ? ANY
                : stored(tokens, truth ? Operator.DIFFERENT : Operator.EQUAL, Optional.of("0"));
    }

    /**
     * Returns the states of a job's row in which {@code x IN (…)} can be true or, if {@code member} is false, in which
     * {@code x NOT IN (…)} can.
     */
    private Predicate<RowState> in(InPredicate in, boolean member, boolean orUnknown) {
        if (!isStatus(in.operand())) {
            // A mapper's loop repeats one parameter, which then stands for the whole list.
            List<Tokens> values = in.values().orElse(List.of());
            boolean repeatsParameter =
                    values.stream().map(Equality::key).distinct().count() == 1
                            && values.get(0).size() == 1
                            && values.get(0).has(TokenKind.PARAMETER);
            return member && !orUnknown ? inQuery(in.operand(), repeatsParameter ? values.get(0) : in.list()) : ANY;
        }
        return in.values()
                .map(values -> values.stream().map(status::literals).toList())
                .filter(values ->
                        !orUnknown || values.stream().flatMap(List::stream).allMatch(Optional::isPresent))
                .map(values -> orNull(status.in(values, member), orUnknown))
                .orElse(ANY);
    }

    private Predicate<RowState> inQuery(Tokens key, Tokens query) {
        Optional<String> single = column(key);
        if (single.isPresent()) {
            return locked.equalTo(single.get(), query, scope);
        }
        if (key.is(0, "(") && TermParser.parse(key) instanceof Term.Row row) {
            return locked.in(
                    row.terms().stream()
                            .map(term -> columns.apply(term).orElse(""))
                            .toList(),
                    query,
                    scope);
        }
        return ANY;
    }

    private static Predicate<RowState> orNull(Predicate<RowState> test, boolean mayBeNull) {
        return mayBeNull ? test.or(RowState::mayHaveNullStatus) : test;
    }

    private boolean isStatus(Tokens expression) {
        Tokens value = StatusValue.withoutCast(expression);
        // CONCAT(status, '') keeps a planner from using an index, and may turn NULL into a value as well.
        boolean defaulted = value.isAny(0, "COALESCE", "IFNULL", "NVL", "ISNULL")
                || (value.is(0, "CONCAT")
                        && value.size() == 6
                        && StatusValue.literal(value.part(4, 5)).equals(Optional.of("")));
        Optional<String> column = defaulted && TermParser.parse(value) instanceof Term.Call call
                ? call.argument(0).flatMap(columns)
                : column(value);
        return table.hasStatus() && column.equals(Optional.of(table.statusColumn()));
    }

    private boolean isLease(Tokens value) {
        return column(value).equals(Optional.of(table.leaseColumn()));
    }

    private Optional<String> column(Tokens expression) {
        Tokens value = TermParser.withoutParentheses(expression);
        return value.size() == 1 || value.is(1, ".") ? columns.apply(TermParser.parse(value)) : Optional.empty();
    }
}
