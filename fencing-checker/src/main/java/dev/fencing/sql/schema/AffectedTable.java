package dev.fencing.sql.schema;

import dev.fencing.sql.tables.TableName;
import java.util.List;
import java.util.Optional;

/**
 * A table that a write affects: the table that the statement names, the table behind a view or synonym, or a parent or
 * partition of such a table.
 *
 * @param name the table's current name
 * @param table its definition, if known
 * @param through the view through which it is written, if any
 */
public record AffectedTable(TableName name, Optional<Table> table, Optional<View> through) {

    /**
     * Returns the name by which the writing statement refers to a column of this table. A view in between may rename
     * the column; the result is empty if a view leaves it out.
     */
    public Optional<String> shows(String column) {
        Optional<String> name = Optional.of(column);
        Optional<View> view = through;
        while (view.isPresent() && name.isPresent()) {
            View next = view.get();
            name = next.query().shows(next.from(), name.get(), next.columns());
            view = next.outer();
        }
        return name;
    }

    /**
     * A view through which a statement writes the table.
     *
     * @param from the entry of the view's FROM clause that is written
     * @param columns the columns of the table in {@code from}, if known
     * @param outer the view that selects from this view, if the statement writes through several
     */
    public record View(ViewQuery query, ViewQuery.From from, Optional<List<String>> columns, Optional<View> outer) {}
}
