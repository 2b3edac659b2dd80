package dev.fencing.write;

import dev.fencing.sql.Tokens;
import java.util.List;
import java.util.Map;

/**
 * The result of the one traversal of a statement and of all SQL nested in it.
 *
 * @param tokens the statement; a single hole if it is too large to parse
 * @param withClauses by the tokens of a write, the enclosing statement from its {@code WITH} on
 */
public record ParsedStatement(
        Tokens tokens, List<Write> writes, List<NestedSql> nested, Map<Tokens, Tokens> withClauses) {

    public ParsedStatement {
        writes = List.copyOf(writes);
        nested = List.copyOf(nested);
        withClauses = Map.copyOf(withClauses);
    }

    /** Returns all tokens that determine what a write does. */
    public Tokens extentOf(Write write) {
        return withClauses.getOrDefault(write.at(), write.at());
    }
}
