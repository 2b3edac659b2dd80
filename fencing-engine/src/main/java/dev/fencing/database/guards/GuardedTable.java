package dev.fencing.database.guards;

import dev.fencing.sql.tables.ClaimTable;
import dev.fencing.sql.tables.Declarations;
import dev.fencing.sql.tables.FencedTable;
import dev.fencing.sql.tables.Spelling;
import dev.fencing.sql.tables.TableName;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The part of a table's declaration that its guards depend on.
 *
 * @param epoch the column whose value must not decrease
 * @param sequence the column that orders the writes of one claim
 * @param schemaSql the qualifier that the guards must use, as SQL, if the declaration alone does not tell it
 * @param unquotedName the table's name as its {@code CREATE TABLE} writes it, if that leaves its case to the database
 * @param requestsMayWrite whether requests write it without telling the database, so that it must have no guards
 */
public record GuardedTable(
        TableName name,
        String epoch,
        Optional<String> sequence,
        Order order,
        Spelling spelling,
        Optional<String> schemaSql,
        Optional<String> unquotedName,
        boolean requestsMayWrite) {

    /** The rule that a table's guards enforce for the epoch column. */
    public enum Order {
        /** An update must increase the epoch, or keep it and increase the sequence column if the table has one. */
        STRICT,
        /** An update may keep the epoch, because one claim may write a row more than once, but must not decrease it. */
        REENTRANT,
        /**
         * For claim tables: the epoch counts claims and must not decrease. Updates may keep it, and rows may be
         * deleted.
         */
        COUNTER,
        /** The table has no epoch column: every write needs a fenced transaction or a declared non-job writer. */
        TRANSACTION
    }

    /**
     * Returns the fenced tables and the claim tables. A table that is declared as both appears once, as a fenced table.
     * A ticket has no order that a guard could enforce, so its table is left out.
     */
    public static List<GuardedTable> of(Declarations declarations) {
        List<GuardedTable> tables = new ArrayList<>();
        declarations.fenced().forEach(table -> tables.add(of(table, declarations.spelling(table.name()))));
        declarations.claims().stream()
                .filter(table -> !table.hasTicket())
                .filter(table -> tables.stream().noneMatch(t -> t.name().equals(table.name())))
                .forEach(table -> tables.add(of(table, declarations.spelling(table.name()))));
        return List.copyOf(tables);
    }

    /** Returns those of the declared tables that may have guards. */
    public static List<GuardedTable> guardable(Declarations declarations) {
        return of(declarations).stream()
                .filter(table -> !table.requestsMayWrite)
                .toList();
    }

    /** Returns the message for guards on a table that must have none. */
    public static String refusesRequests(TableName table) {
        return table
                + " has requestsMayWrite, but also guards, which refuse the writes of requests while they enforce.";
    }

    private static GuardedTable of(FencedTable table, Spelling spelling) {
        Order order = switch (table.comparison()) {
            case STRICT -> Order.STRICT;
            case REENTRANT -> Order.REENTRANT;
        };
        return new GuardedTable(
                table.name(),
                table.epochColumn(),
                table.sequenceColumn(),
                table.hasEpochColumn() ? order : Order.TRANSACTION,
                spelling,
                Optional.empty(),
                Optional.empty(),
                table.requestsMayWrite());
    }

    private static GuardedTable of(ClaimTable table, Spelling spelling) {
        return new GuardedTable(
                table.name(),
                table.epochColumn(),
                Optional.empty(),
                Order.COUNTER,
                spelling,
                Optional.empty(),
                Optional.empty(),
                false);
    }

    /** Returns the table's schema, if it has one. A name that the user declared in quotes keeps its case. */
    public Optional<String> exactSchema() {
        return spelling.schema().or(name::schema);
    }

    /**
     * Returns the same table as its {@code CREATE TABLE} names it.
     *
     * @param schema the qualifier as SQL, which may be a placeholder
     * @param exact the table's name, if its case matters
     */
    public GuardedTable at(Optional<String> schema, Optional<String> exact) {
        Spelling spelt = new Spelling(spelling.schema(), exact, spelling.epochColumn(), spelling.sequenceColumn());
        return new GuardedTable(name, epoch, sequence, order, spelt, schema, unquotedName, requestsMayWrite);
    }

    /** Returns the same table with the name that its {@code CREATE TABLE} writes without quotes. */
    public GuardedTable writtenAs(String unquoted) {
        return new GuardedTable(
                name, epoch, sequence, order, spelling, schemaSql, Optional.of(unquoted), requestsMayWrite);
    }

    /** Returns the same table under another name, in the same schema. */
    public GuardedTable named(String table) {
        TableName other = new TableName(name.schema(), table);
        return new GuardedTable(other, epoch, sequence, order, spelling, schemaSql, Optional.empty(), requestsMayWrite);
    }

    /** Whether the guards name a schema that the declaration lacks, other than PostgreSQL's and H2's usual one. */
    public boolean isRelocated() {
        return name.schema().isEmpty()
                && schemaSql
                        .filter(schema -> !schema.matches("(?i)\"?public\"?"))
                        .isPresent();
    }

    String exactName() {
        return spelling.table().orElse(name.name());
    }

    String exactEpoch() {
        return spelling.epochColumn().orElse(epoch);
    }

    Optional<String> exactSequence() {
        return sequence.map(spelling.sequenceColumn()::orElse);
    }

    /**
     * Returns the operations, such as {@code UPDATE} and {@code DELETE}, for which this table needs a {@code FOR EACH
     * ROW} trigger.
     */
    List<RowEvent> events() {
        return switch (order) {
            case COUNTER -> List.of(RowEvent.UPDATE);
            case STRICT, REENTRANT -> List.of(RowEvent.UPDATE, RowEvent.DELETE);
            case TRANSACTION -> List.of(RowEvent.values());
        };
    }

    /** Whether this is a fenced table, as opposed to a table that is only a claim table. */
    boolean isFenced() {
        return order != Order.COUNTER;
    }
}
