package dev.fencing.java.claims.transactions.rows;

import dev.fencing.java.claims.transactions.claimcheck.StatementInRun;
import dev.fencing.java.claims.transactions.state.State;
import dev.fencing.java.claims.transactions.state.TrackedValue;
import dev.fencing.java.program.resolve.ProgramIndex.KnownField;
import java.util.List;

/** A question about locked rows. Its run follows them even if it leads to no claim check in Java. */
public interface RowListener {

    /**
     * Notes that a field outside a locked row is assigned, also by a generated setter. It may have held a key or an
     * epoch.
     */
    void assigned(KnownField field);

    /** Notes the key by which a row is locked. */
    default void locked(List<TrackedValue> key) {}

    /** Notes a statement, which may select one of the locked rows. */
    default void sent(StatementInRun statement, LockedRowStore rows, State state) {}
}
