package dev.fencing.java.claims.transactions.claimcheck;

import dev.fencing.java.claims.transactions.state.ClaimId;
import dev.fencing.java.claims.transactions.state.ConnectionId;
import dev.fencing.java.claims.transactions.state.State;
import java.util.List;
import java.util.Set;

/** Follows the paths on which a claim check has found no row. */
public interface MissListener {

    /** Returns the state after a check of some claims has found no row. */
    State missed(ConnectionId connection, Set<ClaimId> claims, State.Result result);

    /** Notes the ways in which the first method returns. */
    default void returned(List<State.Result> results) {}
}
