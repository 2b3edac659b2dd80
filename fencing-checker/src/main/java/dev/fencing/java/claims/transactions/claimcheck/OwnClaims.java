package dev.fencing.java.claims.transactions.claimcheck;

import dev.fencing.java.claims.transactions.model.TransactionModel;
import dev.fencing.java.claims.transactions.state.ClaimId;
import dev.fencing.java.claims.transactions.state.Identity;
import dev.fencing.java.claims.transactions.state.Invocation;
import dev.fencing.java.claims.transactions.state.State;
import dev.fencing.java.claims.transactions.state.TrackedValue;
import dev.fencing.java.flow.evaluation.ClaimTypes;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.sqlrules.check.StatementRole;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/**
 * Treats a claim that has found its row as a check of that new claim, until its transaction ends. It must be the first
 * claim of its worker, because it fences nothing that was computed under an earlier one.
 *
 * <pre>{@code
 * Job job = jobs.claim();   // in one transaction,
 * invoices.insert(job);     // so this needs no further check
 * }</pre>
 *
 * <p>The claim has locked the job's row, so nobody can take the job before the write has committed.
 */
public final class OwnClaims {

    private static final State.Slot LATEST = new State.Slot(State.Slot.SHARED, new Span(0, 0), "latest claim");

    private final TransactionModel model;
    private final CallStack stack;
    private final boolean countsClaims;

    /** The claims that statements have made, whose result their claim method has not returned yet. */
    private final Set<ClaimId> made = new HashSet<>();

    public OwnClaims(TransactionModel model, CallStack stack, boolean countsClaims) {
        this.model = model;
        this.stack = stack;
        this.countsClaims = countsClaims;
    }

    /**
     * Whether a statement is such a claim. Other rules report it if it is wrong, or if its method returns other rows.
     */
    public boolean isClaim(StatementInRun statement, State state) {
        if (!countsClaims || state.on(statement.connection()).isEmpty()) {
            return false;
        }
        boolean grantsClaim =
                statement.texts().size() == 1 && statement.texts().get(0).role().grantsClaim();
        return grantsClaim && statement.belongsToClaim() && hasNoEarlierClaim();
    }

    /** Returns a number that grows with each further claim that a statement makes. */
    public int count() {
        return made.size();
    }

    private boolean hasNoEarlierClaim() {
        return model.claimMethods().isFirstClaim(stack.first())
                && stack.active().stream().allMatch(model.claimMethods()::hasOneClaim);
    }

    /** Sends such a claim. {@code answer} gives its result when it has, or has not, found a row. */
    public List<State.Result> send(
            StatementInRun statement, State.Result before, BiFunction<State, Boolean, List<State.Result>> answer) {
        StatementRole role = statement.texts().get(0).role();
        StatementRole.RowWrite write = role.rowWrite().orElseThrow();
        ClaimId claim = statement.lock();
        ClaimId batch = new ClaimId(claim.origin(), true);
        made.addAll(List.of(claim, batch));
        State found = before.state()
                .retire(claim)
                .retire(batch)
                .update(statement.connection(), each -> each.check(Set.of(claim)));
        if (write.isOneRow()) {
            // The key stands for the claim from now on, and a write that takes no value from any claim belongs to this
            // one.
            List<Identity> key = statement.values(statement.texts().get(0), write.key(), found).stream()
                    .flatMap(each -> each.identity().stream())
                    .filter(each -> !each.isFixed())
                    .toList();
            found = found.replacing(
                            value -> value.identity()
                                    .filter(name -> key.stream().anyMatch(each -> each.isWithin(name)))
                                    .isPresent(),
                            value -> value.with(Set.of(claim)).without(TrackedValue.Taint.CANDIDATE))
                    .with(LATEST, TrackedValue.UNKNOWN.with(Set.of(claim)));
        }
        Invocation call = statement.call();
        boolean isBatch = !write.isOneRow() || model.types().of(call.type()) == ClaimTypes.Count.MANY;
        TrackedValue rows = role.output().hasRows()
                ? before.value().with(Set.of(isBatch ? batch : claim)).without(TrackedValue.Taint.CANDIDATE)
                : before.value();
        return Stream.concat(
                        answer.apply(found, true).stream()
                                .map(each -> each.with(rows.is(each.value().constant()))),
                        write.alwaysWrites()
                                ? Stream.empty()
                                : answer.apply(before.state(), false).stream()
                                        .map(each -> each.with(
                                                before.value().is(each.value().constant()))))
                .toList();
    }

    /** Passes the lock of a claim statement on to what its method returns. */
    public State returned(ClaimId result, State before) {
        State state = (result.many() ? before.retire(lockOf(result)) : before)
                .updateAll(each -> Collections.disjoint(each.held(), made) ? each : each.check(Set.of(lockOf(result))));
        return made.isEmpty()
                ? state
                : state.replacing(
                                value -> !Collections.disjoint(value.claims(), made),
                                value -> value.with(ClaimId.without(value.claims(), made)))
                        .updateAll(each -> each.forget(made));
    }

    /** Each job of a batch is held if the batch is. */
    public State taken(ClaimId claim, Set<ClaimId> from, State state) {
        if (from.size() != 1 || !from.iterator().next().many() || claim.many()) {
            return state;
        }
        ClaimId batch = lockOf(from.iterator().next());
        return state.updateAll(each -> each.held().contains(batch) ? each.check(Set.of(claim)) : each);
    }

    /** A write that belongs to a batch as a whole stays unchecked, because it may concern jobs that were not won. */
    private static ClaimId lockOf(ClaimId claim) {
        return new ClaimId(claim.origin(), false);
    }
}
