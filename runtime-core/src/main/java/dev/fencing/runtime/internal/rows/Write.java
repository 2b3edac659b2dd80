package dev.fencing.runtime.internal.rows;

import dev.fencing.runtime.FencingToken;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * A statement with the epoch predicate, and the rows whose epochs explain its update count.
 *
 * @param parameters the names of the parameters that the caller sets
 */
public record Write(Kind kind, NamedSql sql, List<TargetRows> rows, Set<String> parameters) {

    /** How the update count is interpreted. */
    public enum Kind {
        /** The update count must be 1. A count of 0 means that the row is missing or has rejected the epoch. */
        ONE_ROW,
        /** The caller sets the expected number of rows. */
        BULK,
        /** One row is expected. If the database counts unchanged rows, the row is read to confirm the write. */
        UPSERT,
        /** Any count is accepted, including 0, provided that the claim is current. */
        INSERT
    }

    public static Write of(Kind kind, String sql, List<TargetRows> rows) {
        NamedSql parsed = NamedSql.parse(sql);
        rows.forEach(TargetRows::requireCondition);
        if (!parsed.uses(NamedSql.EPOCH)) {
            throw new IllegalArgumentException("The statement does not use :epoch. Add the epoch predicate: " + sql);
        }
        Set<String> names = new LinkedHashSet<>(parsed.names());
        for (TargetRows target : rows) {
            names.addAll(target.lockingRead().names());
            if (!target.sequenceColumn().isEmpty()) {
                names.add(NamedSql.SEQUENCE);
            }
        }
        names.removeAll(Set.of(NamedSql.EPOCH, NamedSql.JOB));
        return new Write(kind, parsed, rows, Set.copyOf(names));
    }

    /** Whether auto-commit mode is refused. A bulk write must be rolled back if it changes only some of its rows. */
    public boolean needsTransaction() {
        return kind == Kind.BULK;
    }

    public void requireOrderOf(FencingToken token) {
        rows.forEach(target -> target.requireOrderOf(token));
    }

    @Override
    public String toString() {
        return sql.text().strip();
    }
}
