package dev.fencing.code.commit;

import java.util.Set;

/** Sees each statement after the database has answered it. */
interface StatementListener {

    /** Returns its result. {@code checked} holds the claims whose check has just succeeded. */
    State.Result answered(Sent statement, Set<ClaimId> checked, State.Result result);
}
