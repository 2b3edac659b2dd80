package dev.fencing.java.claims.transactions.proofs;

import dev.fencing.java.claims.transactions.interpreter.Prover;
import dev.fencing.java.claims.transactions.model.TransactionModel;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.syntax.cfg.Fixpoint;
import dev.fencing.sql.tables.ClaimTable;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Searches for {@link RolledBackClaims} from the claims upwards, and stops at the methods that keep their claims to
 * themselves.
 *
 * <pre>{@code
 * @Transactional
 * public void announce(long id) { afterCommit(send(notices.claim(id))); }   // its callers need no search
 *
 * @Transactional
 * public Claim next() { return jobs.claim(); }                              // its callers do
 * }</pre>
 *
 * <p>A fault needs a value from an uncommitted claim. If no such value leaves a method, only the code inside can be at
 * fault. If the method is also self-contained, its own search has run all of that code with any arguments, and in a
 * transaction that lasts until it returns. A caller's transaction only lasts longer, which that code cannot notice.
 *
 * <p>A value leaves only as a result, an exception or a field, because the interpreter does not carry a callee's
 * changes of its arguments back to the caller. If it ever does, such a change must let the claim out too.
 */
final class RollbackSearches {
    private final Prover prover;
    private final TransactionModel model;
    private final Predicate<ClaimTable> repeatsEpochs;
    /** A search is absent if it has exhausted its budget. */
    private final Map<Member, Optional<RolledBackClaims>> searches = new HashMap<>();
    /** Has an element for each method that leads to a claim which no callee keeps to itself. */
    private final Fixpoint<Member, Boolean> exposed = new Fixpoint<>(this::findExposed);

    RollbackSearches(Prover prover, Predicate<ClaimTable> repeatsEpochs) {
        this.prover = prover;
        this.model = prover.model();
        this.repeatsEpochs = repeatsEpochs;
    }

    /** Returns the faults in and below a method, or nothing past the budget. */
    Optional<List<WorkerFaults.Fault>> faults(Member member) {
        return exposed.get(member).isEmpty()
                ? Optional.of(List.of())
                : search(member).map(goal -> goal.faults);
    }

    private Set<Boolean> findExposed(Member member) {
        List<Member> exposing = model.callees(member)
                .filter(model.claimMethods()::areReachedFrom)
                .filter(callee -> !exposed.get(callee).isEmpty() && !keepsItsClaims(callee))
                .toList();
        return model.claims(member) || !exposing.isEmpty() ? Set.of(true) : Set.of();
    }

    /** The result of a claim method becomes a claim only in its caller. */
    private boolean keepsItsClaims(Member method) {
        return !model.claims(method)
                && model.isolation().isSelfContained(method)
                && search(method)
                        .filter(goal -> goal.faults.isEmpty() && !goal.letsClaimOut())
                        .isPresent();
    }

    private Optional<RolledBackClaims> search(Member member) {
        return searches.computeIfAbsent(member, key -> {
            RolledBackClaims goal = new RolledBackClaims(model, repeatsEpochs);
            return prover.run(goal, member, model.spring().passage(member)) ? Optional.of(goal) : Optional.empty();
        });
    }
}
