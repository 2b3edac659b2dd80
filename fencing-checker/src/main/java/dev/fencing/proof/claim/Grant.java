package dev.fencing.proof.claim;

import dev.fencing.sql.BoundValue;
import dev.fencing.sql.Token;
import java.util.Map;
import java.util.function.Predicate;

/**
 * What the code that executes a correct claim may conclude.
 *
 * @param certain whether the statement changes its row or fails, so that its update count reveals nothing
 * @param isNewEpoch whether a value of the program equals the epoch that the statement stores
 * @param isOldEpoch whether a value is the epoch that the row had before
 * @param stored the columns that are set to a parameter
 */
public record Grant(
        boolean certain,
        Predicate<BoundValue> isNewEpoch,
        Predicate<BoundValue> isOldEpoch,
        Map<String, Token> stored) {

    /** Returns a grant whose epoch only the database knows. */
    static Grant opaque(boolean certain) {
        return new Grant(certain, value -> false, value -> false, Map.of());
    }
}
