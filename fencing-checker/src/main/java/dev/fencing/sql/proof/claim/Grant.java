package dev.fencing.sql.proof.claim;

import dev.fencing.sql.BoundValue;
import dev.fencing.sql.Token;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Describes a correct claim statement, so that the Java code which executes it can be checked.
 *
 * @param certain whether the statement always either changes its row or throws, so that its update count need not be
 *     checked
 * @param isNewEpoch whether a Java value equals the epoch that the statement stores
 * @param isOldEpoch whether a Java value equals the epoch that the row had before the statement
 * @param stored the {@code SET column = parameter} assignments, by column name
 * @param tickets the parameters that it stores as a ticket, whose values must be new
 */
public record Grant(
        boolean certain,
        Predicate<BoundValue> isNewEpoch,
        Predicate<BoundValue> isOldEpoch,
        Map<String, Token> stored,
        List<Token> tickets) {

    public Grant(
            boolean certain,
            Predicate<BoundValue> isNewEpoch,
            Predicate<BoundValue> isOldEpoch,
            Map<String, Token> stored) {
        this(certain, isNewEpoch, isOldEpoch, stored, List.of());
    }

    Grant withTickets(List<Token> more) {
        return new Grant(
                certain,
                isNewEpoch,
                isOldEpoch,
                stored,
                Stream.concat(tickets.stream(), more.stream()).toList());
    }

    /** Describes a claim statement for which no Java value is known to equal the row's old or new epoch. */
    static Grant opaque(boolean certain) {
        return new Grant(certain, value -> false, value -> false, Map.of());
    }
}
