package dev.fencing.code.commit;

import dev.fencing.code.calls.TypedBody;
import dev.fencing.code.resolve.Member;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.Span;
import dev.fencing.rule.check.StatementRole;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** What an {@link Interpreter} is to prove. */
interface Goal {

    /**
     * Returns the statements of interest that an expression executes or prepares. Without one, those of an abstract
     * method.
     */
    default Set<Site> sitesAt(Span root, TypedBody body, Optional<Expression> code) {
        return Set.of();
    }

    /** Whether a method has such a statement, or calls one that does. */
    default boolean isReachedFrom(Member member) {
        return false;
    }

    /** Returns the state after a statement has been sent. */
    default State execute(Execution execution, State state) {
        return state;
    }

    /** Notes that a write may commit without its check. */
    default void fail(Site site, Gap fault) {}

    /** Notes that an expression of the first method leads to code that is not followed. */
    default void giveUp(Span root) {}

    /** Notes a statement that looks like a claim check, and is none. */
    default void flaw(Gap fault) {}

    /** Notes the operands of a call in the first method. */
    default void called(SourceCalls.Invocation call, ClaimKeys keys) {}

    /** Notes what a claim check relies on, and only the callers of the first method can show. */
    default void assume(ClaimKeys.Pairing pairing) {}

    /** Whether the callees that use the database are followed, and not only those that give claims. */
    default boolean followsDatabase() {
        return true;
    }

    /** Whether pools and transaction managers that are not the application's default ones are assumed to match. */
    default boolean trustsWiring() {
        return false;
    }

    /**
     * A statement on its way to the database.
     *
     * @param claims those from which its values are computed
     */
    record Execution(
            Frame frame,
            Span root,
            Span at,
            ConnectionId connection,
            Set<Site> sites,
            Set<ClaimId> claims,
            List<StatementRole> roles) {}
}
