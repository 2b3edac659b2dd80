package dev.fencing.java.claims.transactions.rows;

import dev.fencing.java.claims.transactions.claimcheck.CallStack;
import dev.fencing.java.claims.transactions.claimcheck.ClaimKeys;
import dev.fencing.java.claims.transactions.state.LockedRow;
import dev.fencing.java.claims.transactions.state.TrackedValue;
import dev.fencing.java.program.resolve.Position;

/**
 * Decides whether a run may rely on a claim check in Java. It may only if the rules for claim tables see that check
 * too.
 */
public interface ComparisonJudge {

    /** A locking query, and the test of the epoch that it has read. */
    record Comparison(Position lock, Position test) {}

    /** Whether the rules judge the origin of the epoch with which the row is compared. */
    boolean judgesEpoch(CallStack stack, ClaimKeys keys, Comparison comparison, TrackedValue epoch);

    /** Whether the table's protocol has a claim check that passes whenever the tests of a row do. */
    boolean judgesCondition(CallStack stack, RowSource source, LockedRow row);

    /** Notes a path that may commit after it has compared a row's epoch, but has left out a test of the status. */
    default void skipsStatusTest() {}

    /** Notes that the first method runs from its start, which it does again if it has learnt something too late. */
    default void restart() {}
}
