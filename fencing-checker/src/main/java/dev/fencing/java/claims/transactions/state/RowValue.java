package dev.fencing.java.claims.transactions.state;

import java.util.List;
import java.util.Set;

/** What a value has to do with a {@link LockedRow}. */
public sealed interface RowValue {
    /** A value of one known row. */
    sealed interface OfRow extends RowValue {
        int row();
    }

    /** The entity or object of a row, or an optional or a list that has at most that one. */
    record Whole(int row) implements OfRow {}

    /** The rows of a query. The proof follows one of them, which may be any, so what it shows holds for each. */
    record Batch(int row) implements OfRow {}

    /** The other rows of a batch, one of them, or a value of one. */
    record Others() implements RowValue {}

    /**
     * The value of an attribute.
     *
     * @param isAsRead whether it is what the query has returned, plus {@code added}
     */
    record Column(int row, String attribute, boolean isAsRead, long added) implements OfRow {

        public boolean isUnchanged() {
            return isAsRead && added == 0;
        }

        /** Whether it is greater than what the query has read from an attribute of a row. */
        public boolean raises(int ofRow, String name) {
            return row == ofRow && attribute.equals(name) && isAsRead && added > 0;
        }
    }

    /** A field of an object that the code has just made, and that has no row yet. */
    record OfNewObject() implements RowValue {}

    /** One of several constants, as a status may be. */
    record OneOf(Set<TrackedConstant> constants) implements RowValue {}

    /** A collection of constants. */
    record AllOf(List<TrackedConstant> constants) implements RowValue {}

    /** Whether a value is the object of a row, or a collection of such objects, rather than an attribute. */
    static boolean isEntity(TrackedValue value) {
        return value.object() instanceof Whole || value.object() instanceof Batch || value.object() instanceof Others;
    }
}
