package dev.fencing.code.commit;

import dev.fencing.code.calls.TypedBody;
import dev.fencing.code.resolve.Member;
import dev.fencing.code.resolve.ProgramIndex.KnownField;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.Span;
import dev.fencing.rule.check.StatementRole;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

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

    /** Whether a method matters on one path, although it has no such statement. */
    default boolean needs(Member callee, State state) {
        return false;
    }

    /** Returns the state after a statement has been sent. */
    default State execute(Execution execution, State state) {
        return state;
    }

    /** Returns the result of a statement. {@code checked} holds the claims whose check has just succeeded. */
    default State.Result answered(Sent statement, Set<ClaimId> checked, State.Result result) {
        return result;
    }

    /** Returns the state after a check of some claims has found no row. */
    default State missed(Sent statement, Set<ClaimId> claims, State.Result result) {
        return result.state();
    }

    /** Returns the result of a claim method. */
    default State.Result claimed(State.Result result) {
        return result;
    }

    /** Notes the ways in which the first method returns. */
    default void returned(List<State.Result> results) {}

    /** Notes that an expression of interest changes an entity. */
    default void changed(Frame frame, Expression change, List<Tracked> operands, State state) {}

    /** Notes a call of code that is not followed. */
    default void handedOver(SourceCalls.Invocation call) {}

    /** Notes that a field is assigned, also by a generated setter. */
    default void stored(Frame frame, Expression change, KnownField field, Tracked value) {}

    /** Whether all methods below an expression of interest are followed, to see what they store. */
    default boolean needsStores() {
        return false;
    }

    /** Whether a claim that has found its row counts as a check; see {@link OwnClaims}. */
    default boolean countsClaims() {
        return false;
    }

    /** Notes that a write may commit without its check. */
    default void fail(Site site, Gap fault) {}

    /** Notes that an expression of the first method leads to code that is not followed. */
    default void giveUp(Span root, Gap limit) {}

    /** The same if that code is the callee of one call. */
    default void giveUp(Span root, Gap limit, SourceCalls.Invocation call) {
        giveUp(root, limit);
    }

    /** Whether the proof has failed, so that the rest of the code need not run. */
    default boolean isLost() {
        return false;
    }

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
     * @param values all that it is given
     */
    record Execution(
            Frame frame,
            Span root,
            Span at,
            ConnectionId connection,
            Set<Site> sites,
            Tracked values,
            List<StatementRole> roles) {

        /** A write that takes no value from a claim belongs to that of its loop, or else to any that the code has. */
        Set<ClaimId> claimsIn(State state) {
            if (!values.claims().isEmpty()) {
                return values.claims();
            }
            Set<ClaimId> all = frame.scope()
                    .element()
                    .map(Set::of)
                    .orElseGet(() -> Stream.concat(
                                    Stream.of(frame.call().self()),
                                    state.values().ofVariables())
                            .flatMap(value -> value.claims().stream())
                            .filter(claim -> !claim.equals(ClaimId.EARLIER))
                            .collect(Collectors.toSet()));
            return all.isEmpty() ? Set.of(ClaimId.EARLIER) : all;
        }
    }
}
