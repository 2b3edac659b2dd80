package dev.fencing.java.claims.transactions.proofs;

import dev.fencing.java.claims.transactions.model.Effect;
import dev.fencing.java.claims.transactions.model.TransactionModel;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.syntax.cfg.Fixpoint;
import dev.fencing.sqlrules.check.StatementRole;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Finds the methods from which the proof of a write may succeed, because a job's row may be locked in the transaction
 * of one of their writes.
 *
 * <pre>{@code
 * items.save(item);
 * outcomes.sent(claim);   // if this checks in an isolated transaction, no proof of the save is tried
 * }</pre>
 *
 * <p>A proof that is not tried has failed, so a wrong answer here cannot accept a write.
 */
final class SharedLocks {
    private final TransactionModel model;
    private final Predicate<Member> reachesWrite;
    /** Has an element for each method in or below which such a lock may be taken. */
    private final Fixpoint<Member, Boolean> locking = new Fixpoint<>(this::find);

    SharedLocks(TransactionModel model, Predicate<Member> reachesWrite) {
        this.model = model;
        this.reachesWrite = reachesWrite;
    }

    boolean mayProtectWriteOf(Member member) {
        return !locking.get(member).isEmpty();
    }

    private Set<Boolean> find(Member member) {
        Set<Boolean> found = new HashSet<>(mayLockItself(member) ? Set.of(true) : Set.of());
        model.callees(member)
                .filter(callee -> model.has(callee, Effect.DATABASE))
                .filter(callee ->
                        reachesWrite.test(callee) || !model.isolation().isIsolated(callee))
                .forEach(callee -> found.addAll(locking.get(callee)));
        return found;
    }

    /** A helper may be given the SQL of a check or a claim. */
    private boolean mayLockItself(Member member) {
        return model.effects().hasItself(member, Effect.CHECKS)
                || model.effects().hasItself(member, Effect.LOCKS_KEY)
                || model.effects().runsGivenSql(member)
                || model.statementsIn(member).stream().anyMatch(StatementRole::grantsClaim);
    }
}
