package dev.fencing.java.claims.transactions;

import dev.fencing.java.program.resolve.Position;
import dev.fencing.sql.tables.RowLock;
import java.util.Optional;

/**
 * The statement that has the same effect as what one path does with a locked row.
 *
 * @param namesEntity whether it is JPQL
 * @param lock what a claim check in SQL has shown about its row
 * @param hint why a test in Java is not in its condition
 */
public record RowStatement(
        String sql, boolean namesEntity, RowLock lock, Role role, Position lockedAt, Optional<Gap> hint) {
    /** Whether a claim method runs it and, if so, whether it stores a new epoch. */
    public enum Role {
        CLAIM,
        IN_CLAIM_METHOD,
        OTHER
    }
}
