package dev.fencing.schema;

import dev.fencing.table.TableName;
import java.util.List;
import java.util.Optional;

/**
 * A table that a write affects: its direct target, the base table of a view or synonym, or a partition's parent.
 *
 * @param name the table's current name
 * @param table its definition, if known
 * @param through the view through which it is written, if any
 */
public record Reached(TableName name, Optional<Table> table, Optional<View> through) {

    /** Returns the name under which a column is exposed to the statement, or empty if it is hidden. */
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
     * A view between the statement and the table.
     *
     * @param from the written table in the view's query
     * @param columns that table's columns, if known
     * @param outer the view through which this one is written, if any
     */
    public record View(ViewQuery query, ViewQuery.From from, Optional<List<String>> columns, Optional<View> outer) {}
}
