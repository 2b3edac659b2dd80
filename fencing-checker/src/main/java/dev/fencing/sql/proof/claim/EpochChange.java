package dev.fencing.sql.proof.claim;

import dev.fencing.sql.BoundValue;
import dev.fencing.sql.Token;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.proof.EpochBounds;
import dev.fencing.sql.proof.EpochNames;
import dev.fencing.sql.proof.EpochRef;
import dev.fencing.sql.proof.EpochUse;
import dev.fencing.sql.proof.Operand;
import dev.fencing.sql.proof.OperandParser;
import dev.fencing.sql.proof.Scope;
import dev.fencing.sql.proof.Strength;
import dev.fencing.sql.proof.Term;
import dev.fencing.sql.proof.TermParser;
import dev.fencing.sql.proof.fence.StoredEpoch;
import dev.fencing.sql.writes.Assignment;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Determines whether an assignment to a claim table's epoch column keeps the epoch, raises it or may lower it.
 *
 * @param facts what the write's condition proves about the row's epoch, such as {@code epoch = :seen}
 * @param isLockedEpoch whether a value is the epoch that a {@code SELECT … FOR UPDATE} returned for the same row
 */
record EpochChange(Scope scope, EpochBounds facts, ClaimSetting setting, Predicate<Term> isLockedEpoch) {

    enum Effect {
        KEEPS,
        RAISES,
        MAY_LOWER
    }

    Effect of(Assignment assignment) {
        if (assignment.value().isEmpty()) {
            return assignment
                            .added()
                            .map(TermParser::parse)
                            .filter(EpochChange::isPositive)
                            .isPresent()
                    ? Effect.RAISES
                    : Effect.MAY_LOWER;
        }
        Operand value = new OperandParser(scope).parse(assignment.value());
        boolean provedGreater = value.epoch()
                .map(ref -> facts.bounds().get(ref.key()))
                .filter(bound -> bound.strength() == Strength.OLDER
                        && isSameBinding(value.epoch().orElseThrow(), bound.uses()))
                .isPresent();
        if (provedGreater || isGreater(value.term(), value.tokens())) {
            return Effect.RAISES;
        }
        boolean same = scope.isEpoch(value.term())
                || value.epoch()
                        .filter(ref -> facts.equal().containsKey(ref.key()))
                        .isPresent();
        return same ? Effect.KEEPS : Effect.MAY_LOWER;
    }

    private boolean isGreater(Term term, Tokens at) {
        if (term instanceof Term.Cast cast) {
            return EpochNames.keepsEpoch(cast.type()) && isGreater(cast.value(), at);
        }
        if (term instanceof Term.Call call) {
            return List.of("last_insert_id", "greatest").contains(call.name())
                    && call.arguments().stream().anyMatch(each -> isGreater(each, at));
        }
        if (term instanceof Term.Sum sum) {
            return (isPositive(sum.right()) && isAtLeastOldEpoch(sum.left(), at))
                    || (isPositive(sum.left()) && isAtLeastOldEpoch(sum.right(), at));
        }
        return term instanceof Term.NextValue
                || setting.boundTo(term)
                        .filter(BoundValue::incremented)
                        .filter(next -> isLockedEpoch.test(term) || isCompared(next.identity()))
                        .isPresent();
    }

    private boolean isCompared(String identity) {
        return facts.equal().values().stream()
                .anyMatch(uses -> uses.stream()
                        .allMatch(use -> setting.bound()
                                .apply(use.token())
                                .filter(seen ->
                                        !seen.incremented() && seen.identity().equals(identity))
                                .isPresent()));
    }

    /**
     * Whether a Java value is the row's epoch before the write, or that epoch plus a constant. If the program binds its
     * variable {@code seen} in {@code WHERE epoch = :seen}, both {@code seen} and {@code seen + 1} qualify.
     */
    boolean isBasedOnOldEpoch(BoundValue value, Predicate<BoundValue> isLocked) {
        return isCompared(value.identity()) || isLocked.test(value);
    }

    /**
     * Whether a Java value equals the new epoch that the assignment stores, as {@code seen + 1} does for {@code SET
     * epoch = epoch + 1 WHERE epoch = :seen}. The assignment must be known to raise the epoch.
     */
    boolean isNewEpoch(BoundValue value, Assignment assignment, Predicate<BoundValue> isLocked) {
        Term term = assignment.value().isEmpty()
                ? TermParser.parse(assignment.added().orElseThrow())
                : TermParser.parse(assignment.value());
        if (term instanceof Term.Call call && call.name().equals("last_insert_id")) {
            term = call.argument(0).orElse(term);
        }
        Optional<BoundValue> stored = setting.boundTo(term);
        if (stored.filter(each -> each.identity().equals(value.identity()) && each.increment() == value.increment())
                .isPresent()) {
            return true;
        }
        List<Term> parts = term instanceof Term.Sum sum ? List.of(sum.left(), sum.right()) : List.of(term);
        boolean sameStep = stored.map(
                        each -> each.increment() == value.increment() && isBasedOnOldEpoch(each, isLocked))
                .orElseGet(() -> parts.contains(new Term.Numeral(String.valueOf(value.increment())))
                        && parts.stream().allMatch(part -> isPositive(part) || isOldEpoch(part, isLocked)));
        return value.incremented() && sameStep && isBasedOnOldEpoch(value, isLocked);
    }

    /**
     * Whether the term equals the row's epoch before the write: it is the epoch column, or a parameter that is known to
     * hold the same value.
     */
    private boolean isOldEpoch(Term term, Predicate<BoundValue> isLocked) {
        return scope.isEpoch(term)
                || setting.boundTo(term)
                        .filter(each -> !each.incremented() && isBasedOnOldEpoch(each, isLocked))
                        .isPresent();
    }

    /** Whether the term is at least the row's epoch before the write, as {@code COALESCE(epoch, 0)} is. */
    private boolean isAtLeastOldEpoch(Term term, Tokens at) {
        if (term instanceof Term.Call call
                && List.of("coalesce", "ifnull", "nvl", "isnull").contains(call.name())) {
            return call.arguments().size() == 2
                    && isAtLeastOldEpoch(call.arguments().get(0), at)
                    && StoredEpoch.isZero(call.arguments().get(1));
        }
        if (term instanceof Term.Call call && call.name().equals("greatest")) {
            return call.arguments().stream().anyMatch(each -> isAtLeastOldEpoch(each, at));
        }
        return scope.isEpoch(term)
                || scope.epochNames()
                        .epochIn(term, at)
                        .flatMap(ref -> Optional.ofNullable(facts.bounds().get(ref.key()))
                                .filter(bound -> isSameBinding(ref, bound.uses())))
                        .isPresent()
                || isLockedEpoch.test(term);
    }

    /**
     * Whether the parameter that the write stores holds the same value as the parameters that it compares the epoch
     * with. In {@code SET epoch = ? WHERE epoch < ?}, only the values that the program binds can show this.
     */
    private boolean isSameBinding(EpochRef stored, List<EpochUse> compared) {
        if (!stored.key().equals("?")) {
            return true;
        }
        List<Token> parameters = Stream.concat(
                        stored.tokens().stream(), compared.stream().map(EpochUse::token))
                .distinct()
                .toList();
        return parameters.stream()
                        .map(token -> setting.bound()
                                .apply(token)
                                .map(value -> value.identity() + "+" + value.increment())
                                .orElse("? at " + token.start()))
                        .distinct()
                        .count()
                == 1;
    }

    static boolean isPositive(Term term) {
        return term instanceof Term.Numeral number && number.text().matches("[1-9]\\d*");
    }
}
