package dev.fencing.sql.writes;

import dev.fencing.sql.Tokens;
import java.util.Optional;

/**
 * The assignment of a value to one column.
 *
 * @param qualifier the table or alias before the column, as in {@code SET i.quantity = 0}, in lower case
 * @param column the column's name, without quotes and in lower case
 * @param value the assigned expression; empty if it is unknown, as in {@code (a, b) = (SELECT * FROM t)}
 * @param added the {@code n} of SQL Server's {@code column += n}; {@code value} is then empty
 */
public record Assignment(Optional<String> qualifier, String column, Tokens value, Optional<Tokens> added) {

    /** Creates a plain assignment, which replaces the old value. */
    public Assignment(Optional<String> qualifier, String column, Tokens value) {
        this(qualifier, column, value, Optional.empty());
    }
}
