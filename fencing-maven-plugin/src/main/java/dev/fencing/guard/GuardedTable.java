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

    /** How an update may change a row's epoch. */
    public enum Order {
        /** Every write must increase it. */
        STRICT,
        /** It may stay the same, because one claim may write a row again. */
        REENTRANT,
        /** It counts claims and must not decrease. Writes may leave it unchanged, and rows may be deleted. */
        COUNTER,
        /** There is no epoch: every write needs a fenced transaction or a declared non-job writer. */
        TRANSACTION
    }

    /** Returns all declared tables. One that is both a fenced table and a claim table is guarded as a fenced table. */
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

    /** Returns the schema, in its declared case if it was quoted. */
    public Optional<String> exactSchema() {
        return spelling.schema().or(name::schema);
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

    /** Returns the row events that are guarded. */
    List<RowEvent> events() {
        return switch (order) {
            case COUNTER -> List.of(RowEvent.UPDATE);
            case STRICT, REENTRANT -> List.of(RowEvent.UPDATE, RowEvent.DELETE);
            case TRANSACTION -> List.of(RowEvent.values());
        };
    }

    /** Whether rows may only be removed by a session that presents its epoch. */
    boolean isFenced() {
        return order != Order.COUNTER;
    }
}
