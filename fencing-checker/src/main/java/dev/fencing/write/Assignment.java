package dev.fencing.write;

import dev.fencing.sql.Tokens;
import java.util.Optional;

/**
 * The assignment of a value to one column.
 *
 * @param qualifier the column's table or alias, in lower case
 * @param column without quotes, in lower case
 * @param value the expression; empty if it is unknown, as with a hole or some forms of {@code (a, b) = (SELECT …)}
 * @param added the operand of SQL Server's {@code +=}; the value is then empty
 */
public record Assignment(Optional<String> qualifier, String column, Tokens value, Optional<Tokens> added) {

    /** Creates a plain assignment, which replaces the old value. */
    public Assignment(Optional<String> qualifier, String column, Tokens value) {
        this(qualifier, column, value, Optional.empty());
    }
}
