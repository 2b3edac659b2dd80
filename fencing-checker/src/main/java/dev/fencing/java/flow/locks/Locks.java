package dev.fencing.java.flow.locks;

import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.sql.BoundValue;
import dev.fencing.sql.tables.RowLock;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Follows locks, and the values that were read under them, from one method to another. The analysis that knows is above
 * the ones that ask. Without it, nothing is proved.
 */
public interface Locks {

    /**
     * Whether the locks of the first call are still held when the second is executed.
     *
     * @param onlySession whether it is enough that both run on one connection
     */
    default boolean areHeld(Member member, Span first, Span second, boolean onlySession) {
        return false;
    }

    /** Returns the column that a call of the application returns, or that a component of its result holds. */
    default Optional<BoundValue.Selected> returnedBy(Member caller, Expression.Call call, Optional<String> component) {
        return Optional.empty();
    }

    /**
     * Returns the column, with any increment, that every caller passes for a parameter while it holds the lock of that
     * row.
     */
    default Optional<BoundValue> passedTo(Member member, int position) {
        return Optional.empty();
    }

    /** Returns the column that every caller passes for a parameter or a component of it, even without a lock. */
    default Optional<BoundValue.Selected> readByCallers(Member member, int position, Optional<String> component) {
        return Optional.empty();
    }

    /** Whether that is so for any parameter of a method that may write a claim table. */
    default boolean isPassedRow(Member member) {
        return false;
    }

    /** Describes in both ways a bind parameter of a method that a library implements. */
    default Optional<BoundValue> boundIn(Member method, String name, int ordinal) {
        return Optional.empty();
    }

    /**
     * Whether a statement changes the row that a claim check holds. It has no calls if a library implements the method.
     */
    default RowLock onRowOf(Member member, Set<Span> calls) {
        return RowLock.NONE;
    }

    /** Whether such a statement, on any table, commits only together with a successful claim check. */
    default boolean commitsWithCheck(Member member, Set<Span> calls) {
        return false;
    }

    /** Makes this the analysis of a program. */
    default void applyTo(ProgramIndex module) {
        current(module).set(this);
    }

    static Locks of(ProgramIndex module) {
        return Objects.requireNonNull(current(module).get());
    }

    @SuppressWarnings("unchecked")
    private static AtomicReference<Locks> current(ProgramIndex module) {
        return module.shared(
                AtomicReference.class, Locks.class.getName(), () -> new AtomicReference<Locks>(new Locks() {}));
    }

    /** Whether a method tells its caller by its result that a claim check has found no row. */
    default boolean reportsMissedCheck(Member method) {
        return false;
    }

    /** Whether a method compares the epoch of an operand with that of a locked row, in Java. */
    default boolean comparesEpoch(Member method, int position) {
        return false;
    }
}
