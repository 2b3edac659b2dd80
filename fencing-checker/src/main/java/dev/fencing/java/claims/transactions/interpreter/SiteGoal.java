package dev.fencing.java.claims.transactions.interpreter;

import dev.fencing.java.claims.transactions.Gap;
import dev.fencing.java.claims.transactions.state.Invocation;
import dev.fencing.java.claims.transactions.state.Site;
import dev.fencing.java.claims.transactions.state.State;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Span;
import java.util.Optional;
import java.util.Set;

/** A proof about certain statements, its {@link Site}s. It must fail for any that the run does not meet. */
public interface SiteGoal extends Goal {

    /** Returns the sites that an expression executes or prepares. Without one, returns those of an abstract method. */
    Set<Site> sitesAt(Span root, TypedBody body, Optional<Expression> code);

    /** Returns the state after a statement has been sent. */
    default State execute(SiteExecution execution, State state) {
        return state;
    }

    /** Notes that an expression of the first method leads to code that is not followed. */
    void giveUp(Span root, Gap limit);

    /** The same if that code is the callee of one call. */
    default void giveUp(Span root, Gap limit, Invocation call) {
        giveUp(root, limit);
    }

    /** Whether the proof has failed, so that the rest of the code need not run. */
    default boolean isLost() {
        return false;
    }

    /** Whether a claim that has found its row counts as a check; see {@code OwnClaims}. */
    default boolean countsClaims() {
        return false;
    }

    /** Whether pools and transaction managers that are not the application's default ones are assumed to match. */
    default boolean trustsWiring() {
        return false;
    }

    /**
     * Tells a goal that trusts the wiring the manager of a transaction: its name, which is empty for the default one,
     * or nothing if it is unknown.
     */
    default void managedBy(Optional<String> manager) {}
}
