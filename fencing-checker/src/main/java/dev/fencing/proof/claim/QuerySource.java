package dev.fencing.proof.claim;

import dev.fencing.sql.syntax.Select;
import dev.fencing.sql.syntax.TableSource;
import dev.fencing.table.TableName;
import java.util.List;
import java.util.Optional;

/** A table, common table expression or subquery whose columns can be traced. */
record QuerySource(TableSource source) {

    /** Returns the source to which a column with these qualifiers belongs, if that is certain. */
    static Optional<QuerySource> of(Select select, List<String> qualifiers) {
        Optional<TableSource> source = qualifiers.isEmpty()
                ? select.from().onlySource()
                : select.from().named(qualifiers.get(qualifiers.size() - 1));
        // A column list would rename the results.
        return source.filter(each -> each.columns().isEmpty())
                .filter(each -> each.table().isPresent() || each.kind() == TableSource.Kind.SUBQUERY)
                .map(QuerySource::new);
    }

    /** Returns the table or common table expression; empty for a subquery. */
    Optional<TableName> table() {
        return source.table().map(name -> new TableName(name.schema(), name.name()));
    }

    String alias() {
        return source.exposedName().orElse("");
    }

    /** Whether the query locks the rows of this table exclusively. */
    boolean isLockedBy(Select select) {
        // Oracle lists columns after OF; with one table there is no doubt whose they are.
        boolean alone = select.from().onlySource().isPresent();
        return source.hasHint("UPDLOCK", "XLOCK")
                || select.locks().stream()
                        .anyMatch(lock -> lock.mode().isExclusive()
                                && (alone || lock.of().isEmpty() || lock.of().contains(alias())));
    }
}
