package dev.fencing.sql.proof.claim;

import dev.fencing.sql.syntax.clauses.Select;
import dev.fencing.sql.syntax.clauses.TableSource;
import dev.fencing.sql.tables.TableName;
import java.util.List;
import java.util.Optional;

/** An item of a FROM clause whose columns can be traced to a table: a table, common table expression or subquery. */
record QuerySource(TableSource source) {

    /**
     * Returns the FROM item that a column belongs to, given the column's qualifiers ({@code j} in {@code j.id}).
     * Returns empty if the item is uncertain or its columns cannot be traced.
     */
    static Optional<QuerySource> of(Select select, List<String> qualifiers) {
        Optional<TableSource> source = qualifiers.isEmpty()
                ? select.from().onlySource()
                : select.from().named(qualifiers.get(qualifiers.size() - 1));
        // Skip an item with a column list, as in "jobs AS j (a, b)", because the list renames its columns.
        return source.filter(each -> each.columns().isEmpty())
                .filter(each -> each.table().isPresent() || each.kind() == TableSource.Kind.SUBQUERY)
                .map(QuerySource::new);
    }

    /** Returns the name of the table or common table expression, or empty if this FROM item is a subquery. */
    Optional<TableName> table() {
        return source.table().map(name -> new TableName(name.schema(), name.name()));
    }

    String alias() {
        return source.exposedName().orElse("");
    }

    /**
     * Whether the query locks this table's rows exclusively, as {@code FOR UPDATE} or SQL Server's {@code UPDLOCK}
     * does.
     */
    boolean isLockedBy(Select select) {
        // Oracle's FOR UPDATE OF lists columns rather than tables. If the query reads only one table, the lock must
        // apply to that table, whatever follows OF.
        boolean alone = select.from().onlySource().isPresent();
        return source.hasHint("UPDLOCK", "XLOCK")
                || select.locks().stream()
                        .anyMatch(lock -> lock.mode().isExclusive()
                                && (alone || lock.of().isEmpty() || lock.of().contains(alias())));
    }
}
