package dev.fencing.java.claims.transactions.interpreter;

import dev.fencing.java.claims.transactions.claimcheck.StatementInRun;
import dev.fencing.java.claims.transactions.state.ClaimId;
import dev.fencing.java.claims.transactions.state.Invocation;
import dev.fencing.java.claims.transactions.state.State;
import dev.fencing.java.program.assumptions.Doubt;
import dev.fencing.java.program.resolve.Member;
import java.util.Optional;
import java.util.Set;

/**
 * A question that the {@link Interpreter} answers in one run. It says which callees matter to it. To learn what happens
 * on each path, it overrides the methods below, and implements those of the {@link Hooks} that it needs.
 */
public interface Goal {

    /** Whether a method has code that the question is about, or calls one that does. */
    boolean isReachedFrom(Member member);

    /** Whether a method matters on one path, although it has no such code. */
    default boolean needs(Member callee, State state) {
        return false;
    }

    /** Returns the set that collects what the user's assumptions grant to its run. By default, they grant nothing. */
    default Optional<Set<Doubt>> assumed() {
        return Optional.empty();
    }

    /**
     * Returns a number that grows whenever it changes its answers to the interpreter, or forgets what it was told. A
     * call that was interpreted before that is {@linkplain RepeatedCalls not reused}.
     */
    default int revision() {
        return 0;
    }

    /**
     * Whether paths that differ only in the jobs which the first method's own transaction has loaded may be joined.
     * That forgets the constants in which they differ, which a proof may need.
     */
    default boolean mayJoinLoads() {
        return false;
    }

    /** Learns of each call, after its operands have been evaluated. */
    default void calling(Invocation call, State state) {}

    /** Learns of each call whose code is not followed. */
    default void handedOver(Invocation call) {}

    /** Sees each way out of the first method, with its result or its exception. */
    default void ended(State.Result end) {}

    /** Sees each result of a claim method, and returns the result with which the path goes on. */
    default State.Result claimed(State.Result result) {
        return result;
    }

    /**
     * Sees each statement after the database has answered it, and returns its result. {@code checked} holds the claims
     * whose check has just succeeded.
     */
    default State.Result answered(StatementInRun statement, Set<ClaimId> checked, State.Result result) {
        return result;
    }
}
