package dev.fencing.java.claims.transactions.state;

import dev.fencing.java.budget.Budget;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An open transaction on one path.
 *
 * <pre>{@code
 * invoices.insert(job);                        // a pending write, whose claim is unchecked
 * if (jobs.complete(job) == 0) throw lost();   // the claim is held, which settles that write
 * }</pre>
 *
 * <p>The order of the two does not matter, because both commit together. If the lock may have ended and the write has
 * not, no later check can settle it.
 *
 * @param manual whether auto-commit is off, so that another transaction follows it
 * @param held the claims whose check has succeeded, and whose rows it still locks
 * @param failed whether a statement has failed in it
 * @param rows the rows of claim tables that it has locked, by their numbers
 */
public record Transaction(
        boolean manual,
        Set<ClaimId> held,
        Set<Pending> writes,
        boolean rollbackOnly,
        boolean failed,
        Map<Integer, LockedRow> rows) {

    /**
     * A write that has not committed.
     *
     * @param unchecked those of its claims that are still to be checked
     * @param needsLock whether the check of any of its claims has succeeded
     */
    public record Pending(Site site, Set<ClaimId> unchecked, boolean needsLock) {

        private Pending checked(Set<ClaimId> held) {
            Set<ClaimId> rest = ClaimId.without(unchecked, held);
            return new Pending(site, rest, needsLock || rest.size() < unchecked.size());
        }
    }

    record Key(
            boolean manual,
            Set<ClaimId> held,
            boolean rollbackOnly,
            boolean failed,
            boolean awaitsCheck,
            Map<Integer, Set<LockedRow.Fact>> rows) {}

    public static Transaction begin(boolean manual) {
        return new Transaction(manual, Set.of(), Set.of(), false, false, Map.of());
    }

    public Transaction write(Site site, Set<ClaimId> claims) {
        return with(held, ClaimId.union(writes, Set.of(new Pending(site, claims, false).checked(held))).stream());
    }

    /** Adds a write that relies on a row's lock, even if it belongs to no claim. */
    public Transaction writeUnderLock(Site site, Set<ClaimId> claims) {
        return with(held, ClaimId.union(writes, Set.of(new Pending(site, claims, true).checked(held))).stream());
    }

    public Transaction withRow(int row, LockedRow known) {
        Budget.spend(10L * rows.size());
        Map<Integer, LockedRow> all = new HashMap<>(rows);
        all.put(row, known);
        return new Transaction(manual, held, writes, rollbackOnly, failed, all);
    }

    private Transaction withRows(BiFunction<Integer, LockedRow, LockedRow> change) {
        if (rows.isEmpty()) {
            return this;
        }
        Budget.spend(10L * rows.size());
        Map<Integer, LockedRow> all = new HashMap<>(rows);
        all.replaceAll(change);
        return new Transaction(manual, held, writes, rollbackOnly, failed, all);
    }

    public Transaction check(Set<ClaimId> claims) {
        Set<ClaimId> all = ClaimId.union(held, claims);
        return with(all, writes.stream().map(each -> each.checked(all)));
    }

    /** Returns the writes that a stale worker would commit now. */
    public Stream<Pending> unchecked() {
        return writes.stream().filter(each -> !each.unchecked().isEmpty());
    }

    /**
     * Returns what is left if the whole transaction may have ended, and another one has begun. The checked writes have
     * ended with their locks, apart from those that JPA has not sent yet.
     */
    public Transaction restarted() {
        Transaction rest = with(
                        held,
                        writes.stream()
                                .filter(each -> !each.unchecked().isEmpty()
                                        || each.site().managed()))
                .unlocked();
        return new Transaction(manual, rest.held, rest.writes, rollbackOnly, true, Map.of());
    }

    /** Returns what is left after a rollback to a savepoint, which may undo a check and keep an earlier write. */
    public Transaction partlyUndone() {
        return new Transaction(manual, Set.of(), unlocked().writes, false, true, Map.of());
    }

    public Transaction markedForRollback() {
        return new Transaction(manual, held, writes, true, failed, rows);
    }

    public Transaction forget(Set<ClaimId> claims) {
        return with(ClaimId.without(held, claims), writes.stream());
    }

    Transaction retire(ClaimId claim) {
        return with(
                        ClaimId.without(held, Set.of(claim)),
                        writes.stream()
                                .map(each -> new Pending(
                                        each.site(), ClaimId.retire(each.unchecked(), claim), each.needsLock())))
                .withRows((row, known) -> known.without(fact -> fact instanceof LockedRow.Awaits awaits
                        && awaits.claims().contains(claim)));
    }

    /** Returns what keeps two paths apart. Which writes they have made does not, or each one would double the paths. */
    Key key() {
        Budget.spend(10L * rows.size());
        return new Key(
                manual,
                held,
                rollbackOnly,
                failed,
                unchecked().findAny().isPresent(),
                rows.isEmpty()
                        ? Map.of()
                        : rows.entrySet().stream()
                                .collect(Collectors.toMap(
                                        Map.Entry::getKey,
                                        each -> each.getValue().facts())));
    }

    Transaction join(Transaction other) {
        Transaction both =
                new Transaction(manual, held, ClaimId.union(writes, other.writes), rollbackOnly, failed, rows);
        return both.withRows((row, known) -> known.join(other.rows.getOrDefault(row, known)));
    }

    private Transaction unlocked() {
        return with(
                Set.of(),
                writes.stream()
                        .map(each ->
                                each.needsLock() ? new Pending(each.site(), Set.of(ClaimId.EARLIER), true) : each));
    }

    private Transaction with(Set<ClaimId> locks, Stream<Pending> pending) {
        return new Transaction(manual, locks, pending.collect(Collectors.toSet()), rollbackOnly, failed, rows);
    }
}
