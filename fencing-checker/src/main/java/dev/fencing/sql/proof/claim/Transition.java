package dev.fencing.sql.proof.claim;

import dev.fencing.sql.Token;
import dev.fencing.sql.TokenKind;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.proof.EpochBoundsInference;
import dev.fencing.sql.proof.EpochUse;
import dev.fencing.sql.proof.OperandParser;
import dev.fencing.sql.proof.Reason;
import dev.fencing.sql.proof.Scope;
import dev.fencing.sql.tables.ClaimTable;
import dev.fencing.sql.writes.Assignment;
import dev.fencing.sql.writes.Condition;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks an update or delete of a job's row in a claim table against three rules. The <em>holder</em> is the worker
 * that has claimed the job.
 *
 * <ol>
 *   <li>A write that sets a new holder or lease must raise the epoch, unless the current holder renews its lease.
 *   <li>Any other change to a held job must compare the row's epoch with the claim's epoch.
 *   <li>No write may lower the epoch.
 * </ol>
 *
 * <p>If the table has a ticket, storing a new one takes the place of raising the epoch.
 */
final class Transition {

    private final ClaimTable table;
    private final RowChange change;
    private final ClaimSetting setting;
    private final EpochChange epoch;
    private final PriorLocks locked;
    private final List<Tokens> condition;
    private final List<EpochUse> uses = new ArrayList<>();
    private final Predicate<RowState> admitted;
    private final List<RowState> before;
    private final StatusValue status;
    private final boolean setsLease;
    private final boolean setsHolder;

    /** Whether the condition selects jobs by their status and not by a key, so that it is no worker's own. */
    private final boolean sweeps;

    /**
     * Analyses a change to the rows that a condition selects.
     *
     * @param condition the conditions that are true for those rows, such as the WHERE clause
     * @param excluded the conditions that are false or NULL for those rows, such as those of CASE branches not taken
     */
    Transition(RowChange change, List<Tokens> condition, List<Tokens> excluded, ClaimSetting setting) {
        this.table = change.table();
        this.change = change;
        this.setting = setting;
        Scope scope = change.scope();
        List<Equality> required = Equality.in(condition, scope);
        this.condition = condition;
        this.locked = new PriorLocks(change, setting, Optional.of(uses), required);
        RowCondition conditions = locked.conditionsIn(scope);
        this.admitted = RowCondition.all(Stream.concat(
                                condition.stream().map(conditions::where),
                                excluded.stream().map(conditions::whereNot))
                        .toList())
                .and(locked.inRoutine())
                .and(row -> row.fits(setting.held(), table));
        this.before = RowState.all(table).stream().filter(admitted).toList();
        this.epoch = new EpochChange(
                scope, new EpochBoundsInference(scope).where(new Condition(condition)), setting, locked::isEpoch);
        this.sweeps = condition.stream()
                        .flatMap(part -> part.list().stream())
                        .filter(Token::isName)
                        .noneMatch(token -> table.keyColumns().stream().anyMatch(token.value()::equalsIgnoreCase))
                && required.stream().allMatch(each -> each.column().equals(table.statusColumn()));
        this.status = change.status();
        this.setsLease = change.setsLease();
        this.setsHolder = change.setsHolder(required);
    }

    Optional<LeaseEvidence> leaseEvidence() {
        return LeaseEvidence.of(change, before, setting);
    }

    ClaimVerdict verdict() {
        List<Assignment> epochs = change.to(table.epochColumn()).toList();
        boolean raises = !epochs.isEmpty();
        for (Assignment assignment : epochs) {
            EpochChange.Effect effect = effectOf(assignment);
            if (effect == EpochChange.Effect.MAY_LOWER) {
                String column = change.scope().epochInMessages();
                String value = assignment.value().isEmpty()
                        ? "a value"
                        : change.scope().wording().quote(assignment.value());
                return new ClaimVerdict.UnfencedClaim(
                        table.hasTicket()
                                ? TicketValue.whyNot(column, value)
                                : Reason.Kind.MAY_LOWER.saying(
                                        "it sets " + column + " to " + value
                                                + ", which may not be greater than the stored epoch",
                                        value));
            }
            if (effect == EpochChange.Effect.KEEPS) {
                raises = false;
                // The write keeps the epoch, as in SET epoch = ? WHERE epoch = ?, but only if both parameters get the
                // same value. Record the parameter in the SET clause, so that the value bound to it is checked too.
                new OperandParser(change.scope())
                        .parse(assignment.value())
                        .epoch()
                        .ifPresent(ref -> uses.addAll(ref.uses(EpochUse.Role.STORED)));
            }
        }
        if (change.freeStatus().isPresent() && claimsApartFromStatus(raises)) {
            return new ClaimVerdict.UndeclaredStatus(change.freeStatus().get());
        }
        if (!grants(raises)) {
            if ((always(this::mayRelease) && !always(row -> row.hasFreeStatus(table))) || endsSeenClaim()) {
                // The lease has ended, so the writer needs no claim, even if it also compares an epoch that it has
                // read.
                return ClaimVerdict.Sound.UNCLAIMED;
            }
            return always(row -> row.ownEpoch() || mayRelease(row)) ? accepted() : notCompared();
        }
        return raises ? claim() : renewal();
    }

    /** Whether everything but the status that the write stores shows that it takes a waiting job for a worker. */
    private boolean claimsApartFromStatus(boolean raises) {
        if (always(row -> !row.hasFreeStatus(table))) {
            return false;
        }
        if (setting.inClaimMethod()) {
            // A claim method may also reap jobs, but then it waits for their leases, or clears the lease or the holder.
            boolean reaps = always(row -> row.lease() != RowState.Lease.RUNNING)
                    || change.changesHolder()
                    || assigns(List.of(table.leaseColumn()));
            return raises ? setsHolder || setsLease || !reaps : setsHolder && setsLease;
        }
        return raises && !always(RowState::ownEpoch) && (change.setsFutureLease() || (setsHolder && setsLease));
    }

    /**
     * Returns what the write does as a step of its table's protocol.
     *
     * @param hasNoClaim whether it is known that no worker runs it
     */
    List<Move> moves(boolean deletes, boolean hasNoClaim) {
        Move.Role role = role(hasNoClaim, deletes);
        List<Move> moves = new ArrayList<>();
        for (RowEffect effect : deletes ? List.of(RowEffect.DELETE) : RowEffect.of(change, dropsEpoch())) {
            moves.add(new Move(role, table, admitted, effect));
            if (role == Move.Role.HOLDER && !always(RowState::ownEpoch)) {
                // With "epoch = :epoch OR lease < now()", anyone finds the row once it is free.
                moves.add(new Move(Move.Role.OTHER, table, admitted.and(this::mayRelease), effect));
            }
        }
        return moves;
    }

    private Move.Role role(boolean hasNoClaim, boolean deletes) {
        ClaimVerdict verdict = verdict();
        if (verdict instanceof ClaimVerdict.Sound sound) {
            if (sound.claims()) {
                // Raising the epoch of a free row starts no work.
                return table.hasStatus() && status == StatusValue.KEPT && !setsLease
                        ? Move.Role.OTHER
                        : Move.Role.CLAIM;
            }
            return always(this::mayRelease) || (!grants(false) && endsSeenClaim()) ? Move.Role.OTHER : Move.Role.HOLDER;
        }
        if (!hasNoClaim) {
            boolean claims = verdict instanceof ClaimVerdict.UnfencedClaim && status == StatusValue.CLAIMED;
            return claims ? Move.Role.CLAIM : Move.Role.UNFENCED;
        }
        if (deletes || (dropsEpoch() && !grants(true))) {
            return Move.Role.OTHER;
        }
        if (grants(false) || assigns(List.of(table.epochColumn())) || assigns(table.keyColumns())) {
            return Move.Role.UNFENCED;
        }
        return assigns(List.of(table.statusColumn(), table.leaseColumn())) || change.changesHolder()
                ? Move.Role.OVERRULE
                : Move.Role.OTHER;
    }

    /** Whether the write leaves the job without a ticket and a lease, so that nobody holds it. */
    private boolean clearsClaim() {
        return table.hasTicket()
                && Stream.of(table.epochColumn(), table.leaseColumn())
                        .allMatch(column -> assigns(List.of(column))
                                && change.to(column).allMatch(each -> RowChange.isCleared(each.value())));
    }

    private boolean assigns(List<String> columns) {
        return columns.stream().flatMap(change::to).findAny().isPresent();
    }

    /** Whether the holder's next comparison of the epoch or ticket fails. */
    private boolean dropsEpoch() {
        return assigns(List.of(table.epochColumn()))
                && change.to(table.epochColumn())
                        .allMatch(each -> table.hasTicket()
                                ? Set.of(TicketValue.CLEARED, TicketValue.GENERATED)
                                        .contains(TicketValue.of(each.value()))
                                : epoch.of(each) == EpochChange.Effect.RAISES);
    }

    /**
     * Whether the write ends only a claim that a query has seen expired. Its holder may have renewed it since, but that
     * merely ends a lease early. It may also have finished, so the write must still require a held status.
     */
    private boolean endsSeenClaim() {
        return !change.assignments().isEmpty()
                && uses.stream().noneMatch(use -> use.role() == EpochUse.Role.STORED)
                && always(row -> row.ownEpoch() && !row.hasFreeStatus(table))
                && locked.whenEpochWasRead()
                        .filter(seen ->
                                RowState.all(table).stream().filter(seen).allMatch(this::mayRelease))
                        .isPresent();
    }

    private EpochChange.Effect effectOf(Assignment assignment) {
        if (!table.hasTicket()) {
            return epoch.of(assignment);
        }
        return switch (TicketValue.of(assignment.value())) {
            case CLEARED -> EpochChange.Effect.KEEPS;
            case GENERATED, BOUND -> EpochChange.Effect.RAISES;
            case REPEATABLE -> EpochChange.Effect.MAY_LOWER;
        };
    }

    /**
     * Whether anyone may change the row. A wrong clock in the application only ends a lease early, and the next claim
     * still fences its holder out. The same holds for a sweep that takes a missing lease for an expired one. A deleted
     * job would be lost, so that needs a lease that has ended by the database's clock.
     */
    private boolean mayRelease(RowState row) {
        boolean countsAsExpired = row.lease() == RowState.Lease.EXPIRED_FOR_CALLER
                || (row.lease() == RowState.Lease.NULL
                        && (sweeps || clearsClaim())
                        && before.stream()
                                .anyMatch(each -> each.lease() == RowState.Lease.EXPIRED
                                        && each.status().equals(row.status())));
        return row.isFree(table) || (countsAsExpired && !change.assignments().isEmpty());
    }

    /** Whether the write may assign the job to a worker, or start or extend its lease. */
    private boolean grants(boolean raises) {
        if (status != StatusValue.KEPT) {
            return status != StatusValue.FREE
                    && !(status == StatusValue.UNKNOWN && clearsClaim() && !setsHolder && always(this::mayRelease));
        }
        if (raises && countsDelivery()) {
            return true;
        }
        if (raises && change.assignments().size() == 1 && always(row -> !row.isHeld(table))) {
            return true;
        }
        // If the job's status is unclaimed before and after the write, "SET locked_at = now()" may only record when the
        // row was changed. Such a write counts as a claim only if it stores a future time or names a new worker.
        return always(row -> row.hasFreeStatus(table))
                ? change.setsFutureLease() || (setsHolder && (setsLease || raises))
                : setsLease || setsHolder;
    }

    /**
     * Whether this is a claim of a table without a status and a lease. A broker decides when such a job is free, so
     * there is nothing to test. Raising the epoch still fences out the previous holder.
     */
    private boolean countsDelivery() {
        return setting.inClaimMethod() && !table.hasStatus() && !table.hasLease() && !always(RowState::ownEpoch);
    }

    /** Checks a write that raises the epoch and may assign the job to a worker or set its lease. */
    private ClaimVerdict claim() {
        if (always(RowState::ownEpoch) && !takesOver() && !setting.inClaimMethod()) {
            // This is not a new claim: the current holder compares the epoch and increments it, like the version column
            // of optimistic locking.
            return accepted();
        }
        if (!countsDelivery() && !always(row -> row.ownEpoch() || row.isClaimable(table))) {
            Optional<Reason> flaw = flaw();
            return status == StatusValue.KEPT && !setsHolder && flaw.isEmpty()
                    ? notCompared()
                    : new ClaimVerdict.UnfencedClaim(flaw.orElse(
                            Reason.Kind.NOT_FREE.saying("its condition does not require the row to be free")));
        }
        boolean mayComplete = status != StatusValue.CLAIMED
                && !setsHolder
                && !setting.inClaimMethod()
                && !(status == StatusValue.UNKNOWN && setsLease);
        return mayComplete && !always(row -> row.ownEpoch() || !row.isHeld(table))
                ? notCompared()
                : new ClaimVerdict.Sound(Optional.of(grant()), false, List.of(), false);
    }

    private Grant grant() {
        Map<String, Token> stored = new HashMap<>();
        change.assignments().stream()
                .filter(each -> each.value().size() == 1 && each.value().has(TokenKind.PARAMETER))
                .forEach(each -> stored.put(each.column(), each.value().get(0)));
        List<Assignment> epochs = change.to(table.epochColumn()).toList();
        if (table.hasTicket()) {
            return new Grant(
                    locked.findsLockedRow(condition),
                    value -> false,
                    value -> false,
                    stored,
                    epochs.stream().flatMap(each -> each.value().parameters()).toList());
        }
        return new Grant(
                locked.findsLockedRow(condition),
                value -> epochs.size() == 1 && epoch.isNewEpoch(value, epochs.get(0), locked::isEpoch),
                value -> !value.incremented() && epoch.isBasedOnOldEpoch(value, locked::isEpoch),
                stored);
    }

    /**
     * Explains two common mistakes in a condition that is meant to select free jobs but also matches held jobs. One is
     * {@code heartbeat_at < now()} without a timeout. The other is joining the {@code SELECT … FOR UPDATE} subquery on
     * columns other than the key. Returns empty if the write makes neither.
     */
    private Optional<Reason> flaw() {
        if (table.hasHeartbeat()
                && always(row -> row.ownEpoch() || !row.isHeld(table) || row.lease() == RowState.Lease.JUST_PASSED)
                && !always(row -> row.ownEpoch() || !row.isHeld(table))) {
            return Optional.of(Reason.Kind.HEARTBEAT_AS_EXPIRY.saying(
                    change.scope().wording().column(table.leaseColumn())
                            + " holds a heartbeat, which is in the past even while its holder is alive"));
        }
        return Optional.of(locked.rejectedJoin())
                .filter(columns -> !columns.isEmpty())
                .map(columns -> Reason.Kind.JOINS_WITHOUT_KEY.saying(
                        "it joins its locking query on " + inMessages(columns) + " instead of the key ("
                                + inMessages(table.declaredKey())
                                + "), which also selects rows that the query did not test",
                        inMessages(columns)));
    }

    private String inMessages(Collection<String> columns) {
        return columns.stream().map(change.scope().wording()::column).collect(Collectors.joining(", "));
    }

    /** Checks a write that may assign the job to a worker or set its lease, but does not raise the epoch. */
    private ClaimVerdict renewal() {
        if (always(RowState::ownEpoch) && !takesOver()) {
            return accepted();
        }
        // If every selected row is already claimed, a status of unknown value (SET status = :result) is taken to be the
        // job's result rather than a new claim.
        boolean outcome = status == StatusValue.UNKNOWN
                && !setsHolder
                && !change.setsFutureLease()
                && always(row -> row.status().isPresent());
        boolean byHolder = (status == StatusValue.KEPT || outcome)
                && !(setsHolder && setsLease)
                && !always(row -> row.ownEpoch() || !row.isHeld(table));
        return byHolder
                ? notCompared()
                : new ClaimVerdict.UnfencedClaim(
                        Reason.Kind.NOT_RAISED.saying("it may give the row a new holder or lease without "
                                + (table.hasTicket() ? "storing a new ticket in " : "raising ")
                                + change.scope().epochInMessages()));
    }

    /**
     * Whether the write takes the job for a new holder even though it compares the epoch, as in {@code SET owner = :me
     * WHERE epoch = :seen}.
     */
    private boolean takesOver() {
        // SET status = 'RUNNING' on a job that may be free is a new claim. But if several statuses mark a job as
        // claimed, the current worker may only be changing it from CLAIMED to RUNNING. The write then counts as a new
        // claim only in a @ClaimStatement method.
        boolean reclaims = status == StatusValue.CLAIMED
                && !always(row -> !row.hasFreeStatus(table))
                && (table.claimedStatuses().size() == 1 || setting.inClaimMethod());
        return setsHolder || reclaims || always(row -> !row.isHeld(table));
    }

    /** Whether the test holds in every state that the job's row can be in before the write. */
    private boolean always(Predicate<RowState> test) {
        return before.stream().allMatch(test);
    }

    private ClaimVerdict accepted() {
        return new ClaimVerdict.Sound(
                Optional.empty(), !uses.isEmpty(), uses.stream().distinct().toList(), false);
    }

    private ClaimVerdict notCompared() {
        boolean byCaller = always(row -> row.isFree(table) || row.lease() == RowState.Lease.EXPIRED_FOR_CALLER);
        return new ClaimVerdict.UnfencedAcknowledgement(flaw().orElse(
                        byCaller
                                ? Reason.Kind.CLOCK_OF_CALLER.saying(
                                        "it tests expiry by the caller's clock, which may be ahead of the database's")
                                : Reason.Kind.NOT_COMPARED.saying(
                                        "it does not compare " + change.scope().epochInMessages() + " with the claim's "
                                                + (table.hasTicket() ? "ticket" : "epoch"))));
    }
}
