package dev.fencing.sql.writes;

import dev.fencing.sql.TokenKind;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.syntax.clauses.BooleanExpression;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The conjunction of conditions that hold for every written row.
 *
 * @param parts the WHERE clause and the join conditions that restrict the written rows. The ON condition of
 *     {@code UPDATE t LEFT JOIN s ON …} is not among them, because rows of {@code t} that fail it are written too.
 */
public record Condition(List<Tokens> parts) {

    public Condition {
        parts = List.copyOf(parts);
    }

    public static Condition none() {
        return new Condition(List.of());
    }

    /** Whether it may read a column of the stored row, as opposed to the row that an upsert proposes. */
    public boolean mayRead(String column) {
        return parts.stream().anyMatch(part -> mayRead(part, column));
    }

    private static boolean mayRead(Tokens condition, String column) {
        return condition.has(TokenKind.HOLE)
                || IntStream.range(0, condition.size())
                        .anyMatch(at -> condition.get(at).isName()
                                && condition.nameOf(condition.get(at)).equals(column)
                                && !(at >= 2 && condition.is(at - 2, "EXCLUDED") && condition.is(at - 1, ".")));
    }

    /** Returns the conditions of an UPDATE or DELETE, such as its WHERE clause. Other writes have none. */
    public static List<Tokens> partsOf(Write write) {
        return write instanceof Write.UpdateOrDelete change ? change.condition().parts() : List.of();
    }

    /** Returns the tests that those conditions combine with AND. */
    public static Stream<Tokens> conjunctsOf(Write write) {
        return partsOf(write).stream().flatMap(part -> BooleanExpression.conjuncts(part).stream());
    }
}
