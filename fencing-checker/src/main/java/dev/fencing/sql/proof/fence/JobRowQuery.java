package dev.fencing.sql.proof.fence;

import dev.fencing.sql.Token;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.proof.Term;
import dev.fencing.sql.proof.TermParser;
import dev.fencing.sql.syntax.clauses.Join;
import dev.fencing.sql.syntax.clauses.LockClause;
import dev.fencing.sql.syntax.clauses.Query;
import dev.fencing.sql.syntax.clauses.Select;
import dev.fencing.sql.syntax.clauses.TableSource;
import dev.fencing.sql.tables.ClaimTable;
import dev.fencing.sql.tables.Declarations;
import dev.fencing.sql.tables.TableName;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** A query whose rows are those of a claim table. */
public record JobRowQuery(Select select, TableSource source, ClaimTable table) {
    public static Optional<JobRowQuery> of(Tokens query, Declarations declarations) {
        return Query.of(query).plainSelect().filter(each -> each.from().isComplete()).stream()
                .flatMap(select -> select.from().sources().stream()
                        .filter(source -> source.columns().isEmpty() && !source.mayReadOldVersions())
                        .flatMap(source -> source
                                .table()
                                .flatMap(name -> declarations.claim(new TableName(name.schema(), name.name())))
                                .map(table -> new JobRowQuery(select, source, table))
                                .stream()))
                .findFirst();
    }

    public String alias() {
        return source.exposedName().orElseThrow();
    }

    public boolean hasLock() {
        return !select.locks().isEmpty() || source.hasHint(ClaimCheck.LOCK_HINTS);
    }

    /**
     * Returns why a row may change after the query has returned it. {@code isLocked} is set if the library adds a
     * locking clause.
     */
    public Optional<String> flaw(boolean isLocked) {
        List<LockClause> locks = select.locks();
        long others = select.clauses().size()
                - locks.size()
                - select.limits().size()
                - select.clause("ORDER").stream().count();
        if (others > 0 || (!counts() && Aggregates.mayReturnRowWithoutInput(select))) {
            return Optional.of("may aggregate, and an aggregate returns a row even when the check fails");
        } else if (locks.stream().anyMatch(lock -> lock.mode() == LockClause.Mode.KEY_SHARE)) {
            return Optional.of("uses FOR KEY SHARE, which does not block a takeover");
        } else if (isLocked && (counts() || !isPlainRoot())) {
            return Optional.of(
                    "does not lock the job in time, because of DISTINCT, COUNT, an outer join or another entity before it");
        }
        boolean locksRow = locks.size() == 1
                && locks.get(0).complete()
                && (locks.get(0).of().isEmpty() || locks.get(0).of().contains(alias()));
        return locksRow || isLocked || source.hasHint(ClaimCheck.LOCK_HINTS)
                ? Optional.empty()
                : Optional.of("does not lock the job's row, so the job can be taken over before the commit");
    }

    boolean counts() {
        return select.items().size() == 1 && isCount(select.items().get(0).value());
    }

    public boolean returnsWholeRow() {
        String items =
                select.items().stream().map(each -> each.value().asWritten()).collect(Collectors.joining(","));
        return items.equalsIgnoreCase(alias())
                || items.equalsIgnoreCase(alias() + ".*")
                || ((items.equals("*") || items.isEmpty())
                        && select.from().sources().size() == 1);
    }

    /**
     * Returns the columns of the table that the result has unchanged, by their labels and by their positions, counted
     * from 1.
     */
    public Map<String, String> columns() {
        Map<String, String> columns = new HashMap<>();
        List<String> labels = select.columnNames().orElse(List.of());
        for (int i = 0; i < select.items().size() && !select.hasStar(); i++) {
            if (TermParser.parse(select.items().get(i).value()) instanceof Term.Column column
                    && column.qualifiers().stream().allMatch(alias()::equals)) {
                columns.put(String.valueOf(i + 1), column.name());
                if (i < labels.size() && Collections.frequency(labels, labels.get(i)) == 1) {
                    columns.put(labels.get(i), column.name());
                }
            }
        }
        return columns;
    }

    /** Returns the parameter of each key column, or none unless they select one row. */
    public List<Token> key() {
        return JobRowCheck.key(table, alias(), List.of(select.where()));
    }

    private boolean isPlainRoot() {
        List<TableSource> sources = select.from().sources();
        return select.modifiers().isEmpty()
                && sources.get(0).equals(source)
                && sources.stream()
                        .map(each -> each.join().type())
                        .allMatch(type -> type == Join.Type.NONE || type == Join.Type.INNER);
    }

    private static boolean isCount(Tokens item) {
        return item.size() == 4 && item.is(0, "COUNT") && item.is(1, "(") && item.is(3, ")");
    }
}
