package dev.fencing.code.commit;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An open transaction on one path.
 *
 * @param manual whether auto-commit is off, so that another transaction follows it
 * @param held the claims whose check has succeeded, and whose rows it still locks
 * @param failed whether a statement has failed in it
 */
record Transaction(boolean manual, Set<ClaimId> held, Set<Pending> writes, boolean rollbackOnly, boolean failed) {

    /**
     * A write that has not committed.
     *
     * @param unchecked those of its claims that are still to be checked
     * @param needsLock whether the check of any of its claims has succeeded
     */
    record Pending(Site site, Set<ClaimId> unchecked, boolean needsLock) {

        private Pending checked(Set<ClaimId> held) {
            Set<ClaimId> rest = ClaimId.without(unchecked, held);
            return new Pending(site, rest, needsLock || rest.size() < unchecked.size());
        }
    }

    static Transaction begin(boolean manual) {
        return new Transaction(manual, Set.of(), Set.of(), false, false);
    }

    Transaction write(Site site, Set<ClaimId> claims) {
        return with(held, ClaimId.union(writes, Set.of(new Pending(site, claims, false).checked(held))).stream());
    }

    Transaction check(Set<ClaimId> claims) {
        Set<ClaimId> all = ClaimId.union(held, claims);
        return with(all, writes.stream().map(each -> each.checked(all)));
    }

    /** Returns the writes that a stale worker would commit now. */
    Stream<Pending> unchecked() {
        return writes.stream().filter(each -> !each.unchecked().isEmpty());
    }

    /**
     * Returns what is left if the whole transaction may have ended, and another one has begun. The checked writes have
     * ended with their locks, apart from those that JPA has not sent yet.
     */
    Transaction restarted() {
        Transaction rest = with(
                        held,
                        writes.stream()
                                .filter(each -> !each.unchecked().isEmpty()
                                        || each.site().managed()))
                .unlocked();
        return new Transaction(manual, rest.held, rest.writes, rollbackOnly, true);
    }

    /** Returns what is left after a rollback to a savepoint, which may undo a check and keep an earlier write. */
    Transaction partlyUndone() {
        return new Transaction(manual, Set.of(), unlocked().writes, false, true);
    }

    Transaction markedForRollback() {
        return new Transaction(manual, held, writes, true, failed);
    }

    Transaction forget(Set<ClaimId> claims) {
        return with(ClaimId.without(held, claims), writes.stream());
    }

    Transaction retire(ClaimId claim) {
        return with(
                ClaimId.without(held, Set.of(claim)),
                writes.stream()
                        .map(each ->
                                new Pending(each.site(), ClaimId.retire(each.unchecked(), claim), each.needsLock())));
    }

    /** Returns what keeps two paths apart. Which writes they have made does not, or each one would double the paths. */
    List<Object> key() {
        return List.of(manual, held, rollbackOnly, failed, unchecked().findAny().isPresent());
    }

    Transaction join(Transaction other) {
        return new Transaction(manual, held, ClaimId.union(writes, other.writes), rollbackOnly, failed);
    }

    private Transaction unlocked() {
        return with(
                Set.of(),
                writes.stream()
                        .map(each ->
                                each.needsLock() ? new Pending(each.site(), Set.of(ClaimId.EARLIER), true) : each));
    }

    private Transaction with(Set<ClaimId> locks, Stream<Pending> pending) {
        return new Transaction(manual, locks, pending.collect(Collectors.toSet()), rollbackOnly, failed);
    }
}
