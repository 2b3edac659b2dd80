package dev.fencing.write;

import dev.fencing.sql.Tokens;
import java.util.List;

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

    /** Returns the conditions of an UPDATE or DELETE, such as its WHERE clause. Other writes have none. */
    public static List<Tokens> partsOf(Write write) {
        return write instanceof Write.UpdateOrDelete change ? change.condition().parts() : List.of();
    }
}
