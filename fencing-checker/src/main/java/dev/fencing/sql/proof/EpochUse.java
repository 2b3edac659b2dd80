package dev.fencing.sql.proof;

import dev.fencing.sql.Token;

/**
 * An occurrence of a parameter or variable that must hold the claim's epoch.
 *
 * @param token its position in the write's SQL
 */
public record EpochUse(Token token, Role role) {

    /** Whether the statement compares the parameter with the row's epoch or stores it in the row. */
    public enum Role {
        COMPARED,
        STORED
    }
}
