package dev.fencing.sql.proof.claim;

import dev.fencing.sql.tables.ClaimTable;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What one statement can do to a job, as a step of its table's {@link Protocol}: who runs it, when, and to what effect.
 */
public final class Move {

    /** Who makes a move. */
    public enum Role {
        CLAIM,
        /** The worker that has the row's epoch changes the row. */
        HOLDER,
        /** That worker locks the row, to fence a write. */
        CHECK,
        /** Code without a claim makes a change that is correct by itself, as a reaper does. */
        OTHER,
        /** Code without a claim ends a running one and keeps its epoch. Only the whole protocol can accept that. */
        OVERRULE,
        /** Code selects free jobs without a lock, and later deletes them by key. That needs the whole protocol too. */
        PURGE,
        /** The statement is wrong by itself, so anyone may run it. */
        UNFENCED;

        /** Whether such a move is accepted only if all other statements of its table are known. */
        public boolean needsWholeProtocol() {
            return this == OVERRULE || this == PURGE;
        }
    }

    private final Role role;
    private final ClaimTable table;
    private final Predicate<RowState> condition;
    private final RowEffect effect;
    private final List<String> held;
    private final boolean waitsForExpiry;

    Move(Role role, ClaimTable table, Predicate<RowState> condition, RowEffect effect) {
        this.role = role;
        this.table = table;
        this.condition = condition;
        this.effect = effect;
        this.held = table.claimedStatuses().stream().map(StatusValue::normalize).toList();
        this.waitsForExpiry = held.stream()
                .anyMatch(status -> finds(new JobRow(status, RowState.Lease.EXPIRED))
                        && !finds(new JobRow(status, RowState.Lease.RUNNING)));
    }

    public Role role() {
        return role;
    }

    /** Returns the same move for a statement of which more is known than its SQL shows. */
    public Move by(Role other) {
        return new Move(other, table, condition, effect);
    }

    /** Returns the status that it stores, as it is written; empty if there is none or it is unknown. */
    public String status() {
        return effect.spelling();
    }

    /** Whether code without a claim may make it, at least if the holder notices. */
    public boolean needsNoClaim() {
        return role == Role.OTHER || role == Role.OVERRULE;
    }

    public boolean deletes() {
        return effect.deletes();
    }

    /** Whether it ends the claim, if the holder makes it. */
    public boolean endsClaim() {
        return effect.deletes()
                || (table.hasStatus()
                        ? effect.status()
                                .filter(status -> !held.contains(status))
                                .isPresent()
                        : effect.lease()
                                .filter(lease -> lease != RowState.Lease.RUNNING)
                                .isPresent());
    }

    /** Whether it leaves the status, the lease and the epoch as they are. */
    public boolean keepsClaim() {
        return effect.status().isEmpty() && effect.lease().isEmpty() && !effect.dropsEpoch();
    }

    /** Whether its condition requires a held status, or a lease if the table has no status. */
    public boolean needsHeldJob() {
        return RowState.all(table).stream().filter(condition).allMatch(row -> row.isClaimed(table));
    }

    /** Whether it finds only rows with an epoch that it is given. */
    boolean comparesEpoch() {
        return RowState.all(table).stream().filter(condition).allMatch(RowState::ownEpoch);
    }

    /** Whether it finds a held job only if its lease no longer runs. */
    public boolean reaps() {
        List<RowState> found = RowState.all(table).stream()
                .filter(condition)
                .filter(row -> !row.hasFreeStatus(table))
                .toList();
        return !found.isEmpty() && found.stream().noneMatch(row -> row.lease() == RowState.Lease.RUNNING);
    }

    public boolean renews() {
        return effect.lease().equals(Optional.of(RowState.Lease.RUNNING));
    }

    ClaimTable table() {
        return table;
    }

    RowEffect effect() {
        return effect;
    }

    /** Whether it can find a row, if a parameter that it compares the status with is a held status. */
    boolean finds(JobRow row) {
        return finds(row, countsAsHeld(row));
    }

    /** Whether it can find a row, whatever its parameters are. */
    boolean mayFind(JobRow row) {
        return finds(row, true);
    }

    /** The same for a row of some status, with any lease. */
    boolean mayFind(String status) {
        return Stream.of(RowState.Lease.values()).anyMatch(lease -> mayFind(new JobRow(status, lease)));
    }

    private boolean finds(JobRow row, boolean isExpected) {
        Optional<String> status = countsAsHeld(row) ? Optional.of(row.status()) : Optional.empty();
        return condition.test(new RowState(status, row.lease(), isExpected, true, true, Optional.of(row)));
    }

    /** Whether it takes a job from its holder only after the lease has expired. */
    boolean waitsForExpiry() {
        return waitsForExpiry;
    }

    boolean countsAsHeld(JobRow row) {
        return held.contains(row.status());
    }
}
