package dev.fencing.sql.writes;

import dev.fencing.sql.Tokens;
import dev.fencing.sql.tables.TableName;
import java.util.List;
import java.util.Optional;

/**
 * A table or derived table that a write reads in addition to its target.
 *
 * @param name the table; empty for a CTE, subquery, VALUES list or function
 * @param alias its alias, in lower case
 * @param query the query of a subquery or CTE
 * @param columns the known columns of a derived table, such as {@code (VALUES (:a, :b)) s (x, y)}, {@code (SELECT :a AS
 *     x)} or {@code unnest(:a, :b) s (x, y)}
 */
public record TableReference(
        Optional<TableName> name, Optional<String> alias, Optional<Tokens> query, List<Column> columns) {

    public TableReference {
        columns = List.copyOf(columns);
    }

    /**
     * Returns the expressions that a column can have, one per row of the derived table; empty if the column is unknown.
     */
    public Optional<List<Tokens>> column(String columnName) {
        Optional<List<Tokens>> every = Optional.empty();
        for (Column column : columns) {
            if (column.name().equals(columnName)) {
                return Optional.of(column.values());
            }
            if (column.name().equals(CompositeValues.EVERY)) {
                every = Optional.of(column.values().stream()
                        .map(whole -> CompositeValues.member(whole, columnName))
                        .toList());
            }
        }
        return every;
    }

    /**
     * A column of a derived table.
     *
     * @param name in lower case
     * @param values its expression in each row of a VALUES list, or in each SELECT of the query
     */
    public record Column(String name, List<Tokens> values) {
        public Column {
            values = List.copyOf(values);
        }
    }
}
