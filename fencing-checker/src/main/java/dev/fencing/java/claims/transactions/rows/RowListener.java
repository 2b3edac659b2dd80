package dev.fencing.code.commit.rows;

import dev.fencing.code.commit.claimcheck.Sent;
import dev.fencing.code.commit.state.State;
import dev.fencing.code.commit.state.Tracked;
import dev.fencing.code.resolve.ProgramIndex.KnownField;
import java.util.List;

/** A question about locked rows. Its run follows them even if it leads to no claim check in Java. */
public interface RowListener {

    /**
     * Notes that a field outside a locked row is assigned, also by a generated setter. It may have held a key or an
     * epoch.
     */
    void assigned(KnownField field);

    /** Notes the key by which a row is locked. */
    default void locked(List<Tracked> key) {}

    /** Notes a statement, which may select one of the locked rows. */
    default void sent(Sent statement, Rows rows, State state) {}
}
