package dev.fencing.sql.proof;

import dev.fencing.sql.Tokens;
import dev.fencing.sql.proof.EpochBounds.Bound;
import dev.fencing.sql.proof.EpochBounds.Culprit;
import dev.fencing.sql.syntax.clauses.BooleanExpression;
import dev.fencing.sql.syntax.clauses.BooleanExpression.Operator;
import dev.fencing.sql.syntax.clauses.InPredicate;
import dev.fencing.sql.writes.Condition;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Works out what a SQL condition, such as {@code writer_epoch < :epoch AND id = :id}, proves about a row's epoch.
 *
 * <p>A SQL condition can be true, false or NULL, and a row is written only if it is true. Each part of the condition is
 * therefore analysed on the assumption that it is true or, under NOT, that it is false.
 */
public final class EpochBoundsInference {

    /** Functions that return their first argument unless it is NULL. */
    private static final Set<String> NULL_REPLACING = Set.of("coalesce", "ifnull", "nvl", "isnull");

    private static final Set<String> BIGINT_TYPES =
            Set.of("bigint", "int8", "pg_catalog.int8", "signed", "signed integer");

    private final Scope scope;
    private final OperandParser values;

    public EpochBoundsInference(Scope scope) {
        this.scope = scope;
        this.values = new OperandParser(scope);
    }

    /** Returns what is known about the epoch of a row that satisfies every part of a write's condition. */
    public EpochBounds where(Condition condition) {
        EpochBounds facts = condition.parts().isEmpty()
                ? EpochBounds.nothing(Reason.Kind.NO_CONDITION.saying("it has no condition"))
                : EpochBounds.nothing();
        for (Tokens part : condition.parts()) {
            facts = facts.and(where(part));
        }
        return facts;
    }

    public EpochBounds where(Tokens condition) {
        return condition.isEmpty() ? EpochBounds.nothing() : known(scope.condition(condition), true);
    }

    /**
     * Returns what is known about the row's epoch if the condition is false or NULL, as in the ELSE branch of a CASE.
     * Only a single comparison proves anything: the claim's epoch is never NULL, so if the comparison is NULL, the
     * row's epoch must be NULL.
     */
    public EpochBounds whereNot(Tokens condition) {
        BooleanExpression expression = scope.condition(condition);
        return expression instanceof BooleanExpression.Comparison
                ? known(expression, false).orUnknown()
                : EpochBounds.nothing();
    }

    /** Returns the bounds that the condition {@code epoch < value} would prove. */
    public EpochBounds older(Tokens value) {
        return bound(Strength.OLDER, values.parse(value));
    }

    /**
     * Returns what is known about the row's epoch if the condition is true or, if {@code truth} is false, if the
     * condition is false.
     */
    public EpochBounds known(BooleanExpression expression, boolean truth) {
        if (expression instanceof BooleanExpression.And and) {
            return truth ? all(and.parts(), true) : and.certain() ? any(and.parts(), false) : EpochBounds.nothing();
        }
        if (expression instanceof BooleanExpression.Or or) {
            return truth ? any(or.parts(), true) : or.certain() ? all(or.parts(), false) : EpochBounds.nothing();
        }
        if (expression instanceof BooleanExpression.Not not) {
            return known(not.part(), !truth);
        }
        if (expression instanceof BooleanExpression.Is is) {
            // "x IS NOT TRUE" and "x IS NOT FALSE" prove nothing, because they also hold if x is NULL.
            return is.negated() == truth ? EpochBounds.nothing() : known(is.part(), is.truth());
        }
        if (expression instanceof BooleanExpression.Comparison comparison) {
            return compared(comparison, truth);
        }
        if (expression instanceof BooleanExpression.Distinction distinction) {
            // "IS DISTINCT FROM" gives no bound on the row's epoch.
            return distinction.equal() == truth ? notDistinct(distinction) : EpochBounds.nothing();
        }
        if (expression instanceof BooleanExpression.NullTest test) {
            return nullTested(test, truth);
        }
        if (expression instanceof BooleanExpression.Between between) {
            return between.negated() == truth ? EpochBounds.nothing() : between(between);
        }
        return expression instanceof BooleanExpression.Opaque opaque
                ? (truth ? inList(opaque.tokens()) : Optional.<EpochBounds>empty()).orElseGet(() -> opaque(opaque))
                : EpochBounds.nothing();
    }

    /**
     * Analyses a batch condition such as {@code (id, epoch) IN ((:id1, :epoch1), (:id2, :epoch2))}, which compares each
     * row with the epoch of its own claim. A plain {@code epoch IN (…)} proves nothing, because a row may match the
     * epoch of another claim.
     */
    private Optional<EpochBounds> inList(Tokens condition) {
        Optional<InPredicate> in = InPredicate.of(condition);
        if (in.isEmpty() || in.get().negated() || !condition.is(0, "(")) {
            return Optional.empty();
        }
        Tokens row = in.get().operand();
        Tokens list = in.get().list();
        List<Operand> members =
                values.parse(row).term() instanceof Term.Row term ? values.members(row, term) : List.of();
        for (int i = 0; i < members.size(); i++) {
            if (scope.isEpoch(members.get(i).term())) {
                Operand member = members.get(i);
                return values.column(list, i, members.size()).map(value -> epoch(Operator.EQUAL, member, value));
            }
        }
        return Optional.empty();
    }

    /**
     * {@code epoch IS NOT DISTINCT FROM :epoch} is the same as {@code epoch = :epoch}, because the claim's epoch is
     * never NULL. With any other value, the test also holds if both sides are NULL.
     */
    private EpochBounds notDistinct(BooleanExpression.Distinction distinction) {
        EpochBounds facts = compared(distinction.asComparison(true), true);
        return facts.equal().isEmpty() ? facts.orUnknown() : facts;
    }

    private EpochBounds all(List<BooleanExpression> parts, boolean truth) {
        EpochBounds facts = EpochBounds.nothing();
        for (BooleanExpression part : parts) {
            facts = facts.and(known(part, truth));
        }
        return facts;
    }

    private EpochBounds any(List<BooleanExpression> parts, boolean truth) {
        List<EpochBounds> each = parts.stream().map(part -> known(part, truth)).toList();
        EpochBounds facts = each.stream().reduce(EpochBounds::or).orElse(EpochBounds.nothing());
        boolean lost = facts.anyValue().isEmpty() && !facts.isNull();
        return lost && each.stream().anyMatch(part -> part.anyValue().isPresent())
                ? facts.because(
                        Reason.Kind.BRANCH_NOT_COMPARED.saying("one branch of an OR does not compare the epoch"))
                : facts;
    }

    private EpochBounds compared(BooleanExpression.Comparison comparison, boolean truth) {
        if (!mentions(comparison.left()) && !mentions(comparison.right())) {
            return EpochBounds.nothing();
        }
        Operator operator =
                truth ? comparison.operator() : comparison.operator().negated();
        Operand left = values.parse(comparison.left());
        Operand right = values.parse(comparison.right());
        if (left.term() instanceof Term.Row one && right.term() instanceof Term.Row other) {
            return rows(one, operator, other, comparison);
        }
        if (isEpoch(left.term())) {
            return epoch(operator, left, right);
        }
        if (isEpoch(right.term())) {
            return epoch(operator.mirrored(), right, left);
        }
        if (scope.isSequence(left.term())) {
            return sequence(operator, right);
        }
        if (scope.isSequence(right.term())) {
            return sequence(operator.mirrored(), left);
        }
        boolean foreign = scope.isForeignEpoch(left.term()) || scope.isForeignEpoch(right.term());
        return foreign
                ? EpochBounds.nothing(Reason.Kind.OTHER_ROW_COMPARED.saying(
                        "its condition compares the " + scope.epochInMessages() + " of a different row"))
                : EpochBounds.nothing();
    }

    private EpochBounds epoch(Operator operator, Operand epoch, Operand other) {
        // A comparison with a single value is NULL for a NULL epoch. That does not hold for every right side:
        // "epoch < ALL (subquery)" is true if the subquery returns no row.
        boolean singleValue = other.epoch().isPresent()
                || other.term() instanceof Term.Numeral
                || other.term() instanceof Term.Parameter
                || other.term() instanceof Term.Column;
        EpochBounds facts = singleValue && scope.isEpoch(withoutCast(epoch.term()))
                ? EpochBounds.epochIsNotNull()
                : EpochBounds.nothing();
        return switch (operator) {
            case LESS -> facts.and(bound(Strength.OLDER, other));
            case LESS_OR_EQUAL -> facts.and(bound(Strength.AT_MOST, other));
            case EQUAL -> facts.and(bound(Strength.AT_MOST, other)).and(equal(facts, other));
            case GREATER, GREATER_OR_EQUAL ->
                facts.because(Reason.Kind.MATCHES_NEWER.saying("its condition matches rows with a newer epoch"));
            case DIFFERENT ->
                facts.because(
                        Reason.Kind.NOT_EQUAL.saying("a not-equal comparison also matches rows with a newer epoch"));
        };
    }

    private EpochBounds equal(EpochBounds facts, Operand other) {
        return facts.isNotNull() && other.epoch().isPresent()
                ? EpochBounds.equalTo(
                        other.epoch().get().key(), other.epoch().get().uses(EpochUse.Role.COMPARED))
                : EpochBounds.nothing();
    }

    private EpochBounds bound(Strength strength, Operand value) {
        if (value.epoch().isEmpty()) {
            Culprit culprit = new Culprit(value.tokens(), value.kind());
            return EpochBounds.bound(Map.of(), new Bound(strength, Set.of(), List.of(), Optional.of(culprit)));
        }
        EpochRef ref = value.epoch().get();
        Bound bound = new Bound(strength, Set.of(), ref.uses(EpochUse.Role.COMPARED), Optional.empty());
        return EpochBounds.bound(Map.of(ref.key(), bound), bound);
    }

    /**
     * Analyses a test such as {@code seq < :step}, where {@code seq} is the column that orders the writes of one claim.
     * The value on the right may be a parameter or a number.
     */
    private EpochBounds sequence(Operator operator, Operand value) {
        return operator == Operator.LESS
                ? value.sequenceKey().map(EpochBounds::sequenceBelow).orElse(EpochBounds.nothing())
                : EpochBounds.nothing();
    }

    /**
     * Analyses a comparison of row values, such as {@code (epoch, seq) < (:epoch, :step)}. SQL compares the first
     * members first, and the second members only if the first are equal.
     */
    private EpochBounds rows(
            Term.Row left, Operator operator, Term.Row right, BooleanExpression.Comparison comparison) {
        List<Operand> one = values.members(comparison.left(), left);
        List<Operand> other = values.members(comparison.right(), right);
        if (one.size() != other.size() || one.size() < 2) {
            return EpochBounds.nothing();
        }
        if (operator == Operator.EQUAL) {
            EpochBounds facts = EpochBounds.nothing();
            for (int i = 0; i < one.size(); i++) {
                facts = facts.and(member(one.get(i), other.get(i), operator));
            }
            return facts;
        }
        boolean mirrored = !scope.isEpoch(one.get(0).term());
        List<Operand> row = mirrored ? other : one;
        List<Operand> bounds = mirrored ? one : other;
        Operator direction = mirrored ? operator.mirrored() : operator;
        if (!scope.isEpoch(row.get(0).term()) || (direction != Operator.LESS && direction != Operator.LESS_OR_EQUAL)) {
            return EpochBounds.nothing();
        }
        EpochBounds facts = bound(Strength.AT_MOST, bounds.get(0));
        boolean inSequence = direction == Operator.LESS
                && row.size() == 2
                && scope.isSequence(row.get(1).term());
        Optional<String> step = inSequence ? bounds.get(1).sequenceKey() : Optional.empty();
        return step.map(facts::inSequence).orElse(facts);
    }

    private EpochBounds member(Operand one, Operand other, Operator operator) {
        if (scope.isEpoch(one.term())) {
            return epoch(operator, one, other);
        }
        return scope.isEpoch(other.term()) ? epoch(operator, other, one) : EpochBounds.nothing();
    }

    private EpochBounds nullTested(BooleanExpression.NullTest test, boolean truth) {
        if (!scope.isEpoch(values.parse(test.operand()).term())) {
            return EpochBounds.nothing();
        }
        return test.negated() == truth ? EpochBounds.epochIsNotNull() : EpochBounds.epochIsNull();
    }

    private EpochBounds between(BooleanExpression.Between between) {
        Operand operand = values.parse(between.operand());
        if (isEpoch(operand.term())) {
            return bound(Strength.AT_MOST, values.parse(between.high()));
        }
        Operand low = values.parse(between.low());
        return isEpoch(low.term()) ? bound(Strength.AT_MOST, operand) : EpochBounds.nothing();
    }

    private EpochBounds opaque(BooleanExpression.Opaque opaque) {
        if (opaque.why().isPresent()) {
            return EpochBounds.nothing(Reason.Kind.UNPARSED_CONDITION.saying(
                    opaque.why().get().text(), opaque.why().get().name()));
        }
        if (!mentions(opaque.tokens())) {
            return EpochBounds.nothing();
        }
        boolean query = opaque.tokens().hasAny("SELECT");
        return EpochBounds.nothing(
                query
                        ? Reason.Kind.COMPARED_IN_SUBQUERY.saying(scope.epochInMessages()
                                + " is compared in a subquery, which does not constrain the written row")
                        : Reason.Kind.UNKNOWN_EXPRESSION.saying(scope.epochInMessages()
                                + " is used in an expression that is not a recognised epoch predicate"));
    }

    /**
     * Whether the tokens contain the name of the epoch column or the sequence number column. An expression with neither
     * name proves nothing about the epoch, so it need not be parsed.
     */
    private boolean mentions(Tokens tokens) {
        return tokens.mentions(scope.epoch())
                || scope.sequence().filter(tokens::mentions).isPresent();
    }

    /** Whether the value is the row's epoch, possibly wrapped in COALESCE or an equivalent. */
    private boolean isEpoch(Term value) {
        Term term = withoutCast(value);
        if (term instanceof Term.Call call
                && NULL_REPLACING.contains(call.name())
                && call.arguments().size() > 1) {
            return isEpoch(call.arguments().get(0));
        }
        return scope.isEpoch(term);
    }

    /** Removes casts to BIGINT. A cast to a narrower type may change the epoch. */
    private static Term withoutCast(Term value) {
        return value.withoutCasts(BIGINT_TYPES::contains);
    }
}
