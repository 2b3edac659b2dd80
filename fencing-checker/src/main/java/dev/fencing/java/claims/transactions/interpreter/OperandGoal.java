package dev.fencing.java.claims.transactions.interpreter;

import dev.fencing.java.claims.transactions.claimcheck.ClaimKeys;
import dev.fencing.java.claims.transactions.state.Invocation;
import dev.fencing.java.program.resolve.Member;

/**
 * A question about the values that the first method passes to its callees. The run enters the callees that give claims,
 * and none merely because it uses the database.
 */
public interface OperandGoal extends Goal {

    /** Notes the operands of a call in the first method. */
    void called(Invocation call, ClaimKeys keys);

    @Override
    default boolean isReachedFrom(Member member) {
        return false;
    }
}
