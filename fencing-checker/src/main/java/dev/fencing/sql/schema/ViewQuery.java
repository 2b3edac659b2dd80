package dev.fencing.sql.schema;

import dev.fencing.sql.tables.TableName;
import java.util.List;
import java.util.Optional;

/**
 * The parts of a view's query that determine which tables and columns a write to the view affects.
 *
 * @param names the view's column list, as in {@code CREATE VIEW v (a, b)}, if it has one
 * @param items the select list
 * @param from the tables that it reads; empty if it is not updatable (for example, because it has GROUP BY, DISTINCT or
 *     LIMIT)
 */
public record ViewQuery(Optional<List<String>> names, List<Item> items, List<From> from) {

    public ViewQuery {
        names = names.map(List::copyOf);
        items = List.copyOf(items);
        from = List.copyOf(from);
    }

    /**
     * A table that the query reads.
     *
     * @param alias its alias, or else its unqualified name, in lower case
     */
    public record From(TableName table, String alias) {}

    /** One item of the select list. */
    public sealed interface Item {

        /** All columns of the query's tables ({@code *}) or of one table ({@code alias.*}). */
        record Star(Optional<String> of) implements Item {}

        /**
         * A plain column in the select list, as in {@code qualifier.column AS name}. Without an alias, {@code as} is
         * the column's own name.
         */
        record Of(Optional<String> qualifier, String column, String as) implements Item {}

        /** A computed column, which cannot be written. */
        record Expression() implements Item {}
    }

    /**
     * Returns the view's name for a column of one of its tables; empty if the view does not select the column, or its
     * name cannot be determined.
     *
     * @param columnsOfTable the table's columns in order, if they are known
     */
    Optional<String> shows(From table, String column, Optional<List<String>> columnsOfTable) {
        int position = 0;
        boolean positionKnown = true;
        for (Item item : items) {
            if (item instanceof Item.Of of) {
                if (of.column().equals(column) && isOf(of.qualifier(), table)) {
                    return names.isEmpty() ? Optional.of(of.as()) : positionKnown ? name(position) : Optional.empty();
                }
                position++;
            } else if (item instanceof Item.Expression) {
                position++;
            } else if (item instanceof Item.Star star) {
                if (isOf(star.of(), table) && (star.of().isPresent() || from.size() == 1)) {
                    if (names.isEmpty()) {
                        return columnsOfTable.isEmpty() || columnsOfTable.get().contains(column)
                                ? Optional.of(column)
                                : Optional.empty();
                    }
                    if (columnsOfTable.isPresent() && columnsOfTable.get().contains(column) && positionKnown) {
                        return name(position + columnsOfTable.get().indexOf(column));
                    }
                } else if (names.isEmpty()) {
                    return Optional.of(column);
                }
                position += columnsOfTable.map(List::size).orElse(0);
                positionKnown &= columnsOfTable.isPresent() && from.size() == 1;
            }
        }
        return Optional.empty();
    }

    private boolean isOf(Optional<String> qualifier, From table) {
        return qualifier.isEmpty()
                || qualifier.get().equals(table.alias())
                || qualifier.get().equals(table.table().name());
    }

    private Optional<String> name(int position) {
        return names.filter(n -> position < n.size()).map(n -> n.get(position));
    }
}
