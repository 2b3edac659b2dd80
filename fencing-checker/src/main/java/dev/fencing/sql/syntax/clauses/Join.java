package dev.fencing.sql.syntax.clauses;

import dev.fencing.sql.Tokens;
import java.util.List;
import java.util.Optional;

/**
 * How a table in a FROM clause is joined to the tables before it, as in {@code LEFT JOIN b ON a.id = b.id}.
 *
 * @param on the condition after ON
 * @param using the columns of {@code USING (…)}, in lower case
 */
public record Join(Type type, Optional<Tokens> on, List<String> using) {

    public Join {
        using = List.copyOf(using);
    }

    /** The kind of join. Cross joins and {@code CROSS APPLY} are inner joins; {@code OUTER APPLY} is a left join. */
    public enum Type {
        /** No join keyword: the first table of the FROM clause, or a table after a comma. */
        NONE,
        INNER,
        LEFT,
        RIGHT,
        FULL
    }
}
