package dev.fencing.sql.writes;

import dev.fencing.sql.Token;
import dev.fencing.sql.Tokens;
import java.util.List;

/**
 * SQL in a string that a statement executes on its own connection: a {@code DO} block or dynamic SQL.
 *
 * @param origin the first token of the string expression in the enclosing statement
 * @param nested the SQL strings that this SQL itself executes
 */
public record NestedSql(Token origin, Tokens tokens, List<NestedSql> nested) {

    public NestedSql {
        nested = List.copyOf(nested);
    }
}
