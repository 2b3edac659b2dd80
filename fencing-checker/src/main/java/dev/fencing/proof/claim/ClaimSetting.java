package dev.fencing.proof.claim;

import dev.fencing.proof.Term;
import dev.fencing.sql.BoundValue;
import dev.fencing.sql.Token;
import dev.fencing.sql.TokenKind;
import dev.fencing.sql.Tokens;
import dev.fencing.table.ClaimTable;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * What the code around a write to a claim table establishes.
 *
 * @param inClaimMethod whether the write is in a {@code @ClaimStatement} method
 * @param assignsInOrder whether an assignment of an UPDATE may see the ones before it, as in MySQL
 * @param bound returns what is bound to a parameter
 * @param locks the earlier queries of the enclosing routine
 */
public record ClaimSetting(
        boolean inClaimMethod,
        boolean assignsInOrder,
        Function<Token, Optional<BoundValue>> bound,
        List<RoutineLock> locks) {

    /** The usual names of a parameter for the present time. They can add a finding, but never remove one. */
    private static final Pattern PRESENT_TIME =
            Pattern.compile("(?i)([pv]?_)?(now|current_?time(stamp)?)(_?(ms|millis|utc))?");

    /** A statement on its own. As in every script, two {@code ?} may be taken for one value. */
    public static final ClaimSetting NONE =
            new ClaimSetting(false, true, token -> Optional.of(BoundValue.named(token.value())), List.of());

    public ClaimSetting with(List<RoutineLock> earlier) {
        return new ClaimSetting(inClaimMethod, assignsInOrder, bound, earlier);
    }

    public ClaimSetting asClaimMethod() {
        return new ClaimSetting(true, assignsInOrder, bound, locks);
    }

    Optional<BoundValue> boundTo(Term term) {
        if (term instanceof Term.Cast cast) {
            return boundTo(cast.value());
        }
        return term instanceof Term.Parameter parameter ? bound.apply(parameter.token()) : Optional.empty();
    }

    /** Returns the setting of a statement whose parameters have these values. */
    public static ClaimSetting of(Function<Token, Optional<BoundValue>> bound) {
        return new ClaimSetting(false, true, bound, List.of());
    }

    /**
     * Replaces a parameter that is bound to a constant with its literal. Any other expression is returned unchanged.
     */
    Tokens inlined(Tokens expression, ClaimTable table) {
        return parameter(expression)
                .flatMap(token -> bound.apply(token)
                        .flatMap(BoundValue::constant)
                        .filter(constant -> isStoredAsWritten(constant, table))
                        .map(constant -> new Token(constant.kind(), token.start(), token.end(), constant.value())))
                .map(literal -> expression.standingFor(List.of(literal)))
                .orElse(expression);
    }

    /** Whether the expression is a parameter that holds the caller's present time. */
    boolean isPresentTime(Tokens expression) {
        return parameter(expression)
                .filter(token -> PRESENT_TIME.matcher(token.value()).matches()
                        || bound.apply(token)
                                .filter(value -> value.kind() == BoundValue.Kind.PRESENT_TIME)
                                .isPresent())
                .isPresent();
    }

    /**
     * An enum may be stored as its ordinal or as a code. Its names count only if the declared statuses are among them.
     */
    private static boolean isStoredAsWritten(BoundValue.Constant constant, ClaimTable table) {
        return constant.enumNames().isEmpty()
                || table.claimedStatuses().stream()
                        .allMatch(status -> constant.enumNames().stream().anyMatch(status::equalsIgnoreCase));
    }

    private static Optional<Token> parameter(Tokens expression) {
        Tokens value = StatusValue.withoutCast(expression);
        return value.size() == 1 && value.get(0).kind() == TokenKind.PARAMETER
                ? Optional.of(value.get(0))
                : Optional.empty();
    }
}
