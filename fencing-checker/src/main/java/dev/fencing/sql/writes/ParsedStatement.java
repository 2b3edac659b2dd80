package dev.fencing.sql.writes;

import dev.fencing.sql.Tokens;
import java.util.List;
import java.util.Map;

/**
 * The writes that were found in a statement, and the SQL that the statement executes from strings.
 *
 * @param tokens the statement; a single {@code HOLE} token if it is too large to parse
 * @param withClauses for each write in a statement that begins with {@code WITH}, maps the write's tokens to the tokens
 *     of that whole statement
 */
public record ParsedStatement(
        Tokens tokens, List<Write> writes, List<NestedSql> nested, Map<Tokens, Tokens> withClauses) {

    public ParsedStatement {
        writes = List.copyOf(writes);
        nested = List.copyOf(nested);
        withClauses = Map.copyOf(withClauses);
    }

    /** Returns the tokens of a write, extended to the whole statement if that begins with a WITH clause. */
    public Tokens extentOf(Write write) {
        return withClauses.getOrDefault(write.at(), write.at());
    }
}
