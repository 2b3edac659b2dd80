package dev.fencing.code.commit.interpreter;

import dev.fencing.code.commit.claimcheck.Sent;
import dev.fencing.code.commit.state.ClaimId;
import dev.fencing.code.commit.state.State;
import java.util.Set;

/** Sees each statement after the database has answered it. */
public interface StatementListener {

    /** Returns its result. {@code checked} holds the claims whose check has just succeeded. */
    State.Result answered(Sent statement, Set<ClaimId> checked, State.Result result);
}
