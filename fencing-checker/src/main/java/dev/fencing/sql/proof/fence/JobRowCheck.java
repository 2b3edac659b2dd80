package dev.fencing.sql.proof.fence;

import dev.fencing.sql.Token;
import dev.fencing.sql.TokenKind;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.proof.Term;
import dev.fencing.sql.tables.ClaimTable;
import dev.fencing.sql.tables.Declarations;
import dev.fencing.sql.writes.Condition;
import dev.fencing.sql.writes.Target;
import dev.fencing.sql.writes.Write;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Recognises a claim check that is a statement of its own. It updates, deletes or locks one row of a claim table, which
 * it finds by its key and its epoch. If it finds that row, no takeover can happen until its transaction ends.
 */
public final class JobRowCheck {

    /** Whether a statement checks a claim. */
    public sealed interface Result {}

    /**
     * It does, if the parameters are bound to the key and the epoch of one claim.
     *
     * @param key the parameter of each key column. For a ticket that is compared without the key, that of each other
     *     column.
     */
    public record Checked(ClaimTable table, Map<String, Token> key, boolean hasKey, Token epoch, Returned returned)
            implements Result {}

    /** It compares the epoch, but a stale worker can pass it. {@code why} follows "the claim check". */
    public record Flawed(String why) implements Result {}

    /** It does not compare the epoch of a claim table. */
    public record Absent() implements Result {}

    /** What the result of a query is. */
    public enum Returned {
        COUNT,
        WHOLE_ROW,
        OTHER
    }

    private JobRowCheck() {}

    /** Judges an {@code UPDATE} or {@code DELETE}. */
    public static Result of(Write write, Declarations declarations) {
        List<Tokens> where = Condition.partsOf(write);
        if (!(write instanceof Write.ToTable toTable && toTable.target().name() instanceof Target.Name.Known known)) {
            return new Absent();
        }
        String name = toTable.target().alias().orElse(known.table().name());
        return declarations
                .claim(known.table())
                .map(table -> of(table, name, where, Returned.OTHER))
                .orElseGet(Absent::new);
    }

    /** Judges a query. {@code isLocked} is set if the library adds a locking clause. */
    public static Result of(Tokens query, Declarations declarations, boolean isLocked) {
        return JobRowQuery.of(query, declarations)
                .map(each -> of(each, isLocked))
                .orElseGet(Absent::new);
    }

    private static Result of(JobRowQuery query, boolean isLocked) {
        Result result = of(
                query.table(),
                query.alias(),
                List.of(query.select().where()),
                query.counts() ? Returned.COUNT : query.returnsWholeRow() ? Returned.WHOLE_ROW : Returned.OTHER);
        return result instanceof Checked
                ? query.flaw(isLocked).<Result>map(Flawed::new).orElse(result)
                : result;
    }

    private static Result of(ClaimTable table, String name, List<Tokens> where, Returned returned) {
        if (where.stream().noneMatch(part -> part.names().anyMatch(table.epochColumn()::equals))) {
            return new Absent();
        }
        Map<String, Term> required = required(name, where);
        if (where.stream().anyMatch(part -> part.has(TokenKind.HOLE))) {
            return new Flawed("has a condition that is computed at run time");
        } else if (!(required.get(table.epochColumn()) instanceof Term.Parameter epoch)) {
            return new Flawed("does not require " + table.epochColumn() + " to equal the claim's epoch");
        } else if (!required.keySet().containsAll(table.keyColumns()) && !table.hasTicket()) {
            return new Flawed("does not select one job by its key (" + String.join(", ", table.keyColumns()) + ")");
        } else {
            boolean hasKey = required.keySet().containsAll(table.keyColumns());
            Map<String, Token> key = new TreeMap<>();
            required.forEach((column, value) -> {
                boolean selects = table.keyColumns().contains(column)
                        || (table.hasTicket() && !hasKey && !column.equals(table.epochColumn()));
                if (selects && value instanceof Term.Parameter parameter) {
                    key.put(column, parameter.token());
                }
            });
            return new Checked(table, key, hasKey, epoch.token(), returned);
        }
    }

    /** Returns the values that a condition requires of the columns of the table with this name or alias. */
    public static Map<String, Term> required(String name, List<Tokens> where) {
        Map<String, Term> required = new HashMap<>();
        where.stream().flatMap(ClaimCheck::equalities).forEach(sides -> {
            Term value = sides.get(1) instanceof Term.Cast cast ? cast.value() : sides.get(1);
            if (sides.get(0) instanceof Term.Column column
                    && (column.qualifiers().isEmpty()
                            || column.qualifiers()
                                    .get(column.qualifiers().size() - 1)
                                    .equals(name))
                    && (value instanceof Term.Parameter
                            || value instanceof Term.Text
                            || value instanceof Term.Numeral)) {
                required.putIfAbsent(column.name(), value);
            }
        });
        return required;
    }

    /** Returns the parameter that a condition requires of each key column, or none unless they select one row. */
    public static List<Token> key(ClaimTable table, String name, List<Tokens> where) {
        Map<String, Term> required = required(name, where);
        List<Token> key = table.keyColumns().stream()
                .flatMap(column -> required.get(column) instanceof Term.Parameter value
                        ? Stream.of(value.token())
                        : Stream.empty())
                .toList();
        boolean isWhole = key.size() == table.keyColumns().size();
        return isWhole && where.stream().noneMatch(part -> part.has(TokenKind.HOLE)) ? key : List.of();
    }
}
