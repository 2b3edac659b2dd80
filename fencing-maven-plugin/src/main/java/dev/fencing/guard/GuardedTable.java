package dev.fencing.guard;

import dev.fencing.table.ClaimTable;
import dev.fencing.table.Declarations;
import dev.fencing.table.FencedTable;
import dev.fencing.table.Spelling;
import dev.fencing.table.TableName;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The part of a table's declaration that its guards depend on.
 *
 * @param epoch the column whose value must not decrease
 * @param sequence the column that orders the writes of one claim
 */
public record GuardedTable(TableName name, String epoch, Optional<String> sequence, Order order, Spelling spelling) {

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
     */
    public static List<GuardedTable> of(Declarations declarations) {
        List<GuardedTable> tables = new ArrayList<>();
        declarations.fenced().forEach(table -> tables.add(of(table, declarations.spelling(table.name()))));
        declarations.claims().stream()
                .filter(table -> tables.stream().noneMatch(t -> t.name().equals(table.name())))
                .forEach(table -> tables.add(of(table, declarations.spelling(table.name()))));
        return List.copyOf(tables);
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
                spelling);
    }

    private static GuardedTable of(ClaimTable table, Spelling spelling) {
        return new GuardedTable(table.name(), table.epochColumn(), Optional.empty(), Order.COUNTER, spelling);
    }

    /** Returns the table's schema, if it has one. A name that the user declared in quotes keeps its case. */
    public Optional<String> exactSchema() {
        return spelling.schema().or(name::schema);
    }

    /** Returns the same table with the schema and name that its {@code CREATE TABLE} gives it. */
    public GuardedTable at(Optional<String> schema, Optional<String> table) {
        return new GuardedTable(
                name,
                epoch,
                sequence,
                order,
                new Spelling(schema, table, spelling.epochColumn(), spelling.sequenceColumn()));
    }

    /**
     * Returns this table, and the same without its schema. Earlier releases did not know the schema of every entity,
     * and their guards remain valid.
     */
    public List<GuardedTable> variants() {
        GuardedTable unqualified = new GuardedTable(TableName.of(name.name()), epoch, sequence, order, spelling)
                .at(Optional.empty(), spelling.table());
        return unqualified.equals(this) ? List.of(this) : List.of(this, unqualified);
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
