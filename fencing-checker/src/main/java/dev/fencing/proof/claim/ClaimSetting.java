package dev.fencing.proof.claim;

import dev.fencing.proof.Term;
import dev.fencing.sql.BoundValue;
import dev.fencing.sql.Token;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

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

    /** A statement on its own. As in every script, two {@code ?} may be taken for one value. */
    public static final ClaimSetting NONE = new ClaimSetting(
            false, true, token -> Optional.of(new BoundValue(token.value(), false, Optional.empty())), List.of());

    public ClaimSetting with(List<RoutineLock> earlier) {
        return new ClaimSetting(inClaimMethod, assignsInOrder, bound, earlier);
    }

    Optional<BoundValue> boundTo(Term term) {
        if (term instanceof Term.Cast cast) {
            return boundTo(cast.value());
        }
        return term instanceof Term.Parameter parameter ? bound.apply(parameter.token()) : Optional.empty();
    }
}
