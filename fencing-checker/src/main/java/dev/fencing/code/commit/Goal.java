package dev.fencing.code.commit;

import dev.fencing.code.calls.TypedBody;
import dev.fencing.code.resolve.Member;
import dev.fencing.code.resolve.ProgramIndex.KnownField;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.Span;
import dev.fencing.rule.check.StatementRole;
import dev.fencing.table.ClaimTable;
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
    default State missed(ConnectionId connection, Set<ClaimId> claims, State.Result result) {
        return result.state();
    }

    /** Returns the result of a claim method. */
    default State.Result claimed(State.Result result) {
        return result;
    }

    /** Notes the ways in which the first method returns. */
    default void returned(List<State.Result> results) {}

    /** Notes a call of code that is not followed. */
    default void handedOver(SourceCalls.Invocation call) {}

    /** Notes that a field outside a locked row is assigned, also by a generated setter. */
    default void assigned(KnownField field) {}

    /** Notes that the first method runs from its start, which it does again if it has learnt something too late. */
    default void restart() {}

    /** Whether {@link LockedRow}s are followed. */
    default boolean followsRows(TransactionModel model, Member first) {
        return followsDatabase() && model.javaChecks.areReachedFrom(first);
    }

    /** Whether the rules judge the origin of an epoch that Java compares. */
    default boolean isJudged(Interpreter run, JavaChecks.Comparison comparison, Tracked epoch) {
        return run.model.javaChecks.lists(run.active(), comparison);
    }

    /** Whether the table's protocol has a claim check that passes whenever the tests of a row do. */
    default boolean isJudged(Interpreter run, RowSource source, LockedRow row) {
        return run.model.javaChecks.lists(run.active(), source, row);
    }

    /** Notes that Java compares a claim's epoch with that of its locked row. */
    default void compared(Frame frame, Expression test, ClaimTable table, Tracked epoch, State state) {}

    /** Notes the key by which a row is locked. */
    default void locked(List<Tracked> key) {}

    /** Notes that a site changes a locked row. */
    default void met(Site site) {}

    /** Notes that some sites assign an attribute of a locked row. */
    default void stored(Set<Site> sites, String attribute) {}

    /** Whether a site changes its entity only by assigning fields. */
    default boolean onlyAssigns(Site site) {
        return false;
    }

    /** Notes that the changes of a row may commit. */
    default void written(RowSource source, LockedRow row) {}

    /** Notes what is wrong with the result of a claim method that has claimed a locked row. */
    default void failClaim(Gap fault) {}

    /**
     * Whether the sites are changes of locked entities. All methods below them are followed, to see what they store.
     */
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
