package dev.fencing.java.claims.transactions.rows;

import dev.fencing.java.claims.transactions.state.LockedRow;
import dev.fencing.java.program.mapping.Entities;
import dev.fencing.java.program.resolve.Position;
import dev.fencing.sql.tables.ClaimTable;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The query that has locked a row.
 *
 * @param condition its condition, with the constants that are bound to it
 * @param keys the number of values by which it has selected one row, or 0
 * @param isCurrent whether its object was read by the statement that took the lock, so that tests in Java count
 */
public record RowSource(Position at, RowMapping mapping, String alias, String condition, int keys, boolean isCurrent) {
    ClaimTable table() {
        return mapping.table();
    }

    public boolean isManaged() {
        return mapping.entity().isPresent();
    }

    /** Returns the table with its alias. */
    public String target() {
        return mapping.entity()
                        .filter(any -> mapping.namesEntity())
                        .map(Entities.Entity::name)
                        .filter(table().name().name()::equalsIgnoreCase)
                        .orElse(table().name().toString())
                + (alias.equals(table().name().name()) ? "" : " " + alias);
    }

    /** Returns a WHERE clause with the query's condition and the tests that a path has passed. */
    public String where(LockedRow row) {
        String all = Stream.concat(condition.isEmpty() ? Stream.empty() : Stream.of("(" + condition + ")"), tests(row))
                .collect(Collectors.joining(" AND "));
        return all.isEmpty() ? "" : " WHERE " + all;
    }

    public Stream<String> tests(LockedRow row) {
        return Stream.of(
                        row.all(LockedRow.Status.class)
                                .map(each ->
                                        table().statusColumn() + (each.isEqual() ? " = " : " <> ") + each.literal()),
                        row.all(LockedRow.Passed.class).map(LockedRow.Passed::condition),
                        Stream.of(table().epochColumn() + " = :epoch").filter(any -> hasOwnEpoch(row)))
                .flatMap(each -> each)
                .sorted()
                .map(each -> alias + "." + each);
    }

    /** In Java two nulls are equal, but a held job has an epoch. */
    public boolean hasOwnEpoch(LockedRow row) {
        return row.all(LockedRow.Compared.class)
                .anyMatch(each -> !each.mayBeNull()
                        || row.status().filter(mapping::isHeld).isPresent());
    }
}
