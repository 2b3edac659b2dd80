package dev.fencing.proof.fence;

import dev.fencing.proof.Term;
import dev.fencing.sql.Token;
import dev.fencing.sql.TokenKind;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.syntax.Join;
import dev.fencing.sql.syntax.LockClause;
import dev.fencing.sql.syntax.Query;
import dev.fencing.sql.syntax.Select;
import dev.fencing.sql.syntax.TableSource;
import dev.fencing.table.ClaimTable;
import dev.fencing.table.Declarations;
import dev.fencing.table.TableName;
import dev.fencing.write.Condition;
import dev.fencing.write.Target;
import dev.fencing.write.Write;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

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
        Optional<Select> select =
                Query.of(query).plainSelect().filter(each -> each.from().isComplete());
        for (TableSource source : select.map(each -> each.from().sources()).orElse(List.of())) {
            Optional<ClaimTable> table =
                    source.table().flatMap(name -> declarations.claim(new TableName(name.schema(), name.name())));
            if (table.isPresent() && source.columns().isEmpty() && !source.mayReadOldVersions()) {
                return of(select.orElseThrow(), source, table.get(), isLocked);
            }
        }
        return new Absent();
    }

    private static Result of(Select select, TableSource source, ClaimTable table, boolean isLocked) {
        String name = source.exposedName().orElseThrow();
        boolean counts =
                select.items().size() == 1 && isCount(select.items().get(0).value());
        Result result = of(table, name, List.of(select.where()), counts ? Returned.COUNT : returned(select, name));
        if (!(result instanceof Checked)) {
            return result;
        }
        List<LockClause> locks = select.locks();
        long others = select.clauses().size()
                - locks.size()
                - select.limits().size()
                - select.clause("ORDER").stream().count();
        if (others > 0 || (!counts && Aggregates.mayReturnRowWithoutInput(select))) {
            return new Flawed("may aggregate, and an aggregate returns a row even when the check fails");
        } else if (locks.stream().anyMatch(lock -> lock.mode() == LockClause.Mode.KEY_SHARE)) {
            return new Flawed("uses FOR KEY SHARE, which does not block a takeover");
        }
        if (isLocked && (counts || !isPlainRoot(select, source))) {
            return new Flawed(
                    "does not lock the job's row as it compares it, because Hibernate does so only for the first entity"
                            + " of a query without DISTINCT, COUNT or an outer join");
        }
        boolean locksRow = locks.size() == 1
                && locks.get(0).complete()
                && (locks.get(0).of().isEmpty() || locks.get(0).of().contains(name));
        return locksRow || isLocked || source.hasHint(ClaimCheck.LOCK_HINTS)
                ? result
                : new Flawed("does not lock the job's row, so the job can be taken over before the commit");
    }

    private static boolean isPlainRoot(Select select, TableSource job) {
        List<TableSource> sources = select.from().sources();
        return select.modifiers().isEmpty()
                && sources.get(0).equals(job)
                && sources.stream()
                        .map(each -> each.join().type())
                        .allMatch(type -> type == Join.Type.NONE || type == Join.Type.INNER);
    }

    private static Returned returned(Select select, String name) {
        String items =
                select.items().stream().map(each -> each.value().asWritten()).collect(Collectors.joining(","));
        boolean isWhole = items.equalsIgnoreCase(name)
                || items.equalsIgnoreCase(name + ".*")
                || ((items.equals("*") || items.isEmpty())
                        && select.from().sources().size() == 1);
        return isWhole ? Returned.WHOLE_ROW : Returned.OTHER;
    }

    private static boolean isCount(Tokens item) {
        return item.size() == 4 && item.is(0, "COUNT") && item.is(1, "(") && item.is(3, ")");
    }

    private static Result of(ClaimTable table, String name, List<Tokens> where, Returned returned) {
        if (where.stream()
                .noneMatch(part -> part.list().stream().map(part::nameOf).anyMatch(table.epochColumn()::equals))) {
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
}
