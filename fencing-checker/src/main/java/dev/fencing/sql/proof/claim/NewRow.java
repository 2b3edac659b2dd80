package dev.fencing.sql.proof.claim;

import dev.fencing.sql.BoundValue;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.proof.Reason;
import dev.fencing.sql.proof.Scope;
import dev.fencing.sql.proof.Term;
import dev.fencing.sql.proof.TermParser;
import dev.fencing.sql.proof.fence.StoredEpoch;
import dev.fencing.sql.syntax.clauses.Select;
import dev.fencing.sql.tables.ClaimTable;
import dev.fencing.sql.writes.Assignment;
import dev.fencing.sql.writes.Write;
import dev.fencing.sql.writes.Writes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Checks a row that is inserted into a claim table. The row must be either an unclaimed job with epoch 0 or the job's
 * first claim.
 *
 * @param takesOver whether the statement is an upsert that claims the row if it already exists
 */
record NewRow(
        Write.ToTable write,
        ClaimTable table,
        Scope scope,
        List<String> columns,
        boolean takesOver,
        ClaimSetting setting) {

    /**
     * Returns what the inserted row suggests about whether the lease column holds an expiry or a heartbeat. The row may
     * be initial data that nobody holds, so storing the current time counts only as weak evidence.
     */
    Optional<LeaseEvidence> leaseEvidence(Select row) {
        RowChange change = change(row);
        boolean held = change.status() == StatusValue.CLAIMED || !table.hasStatus();
        return LeaseEvidence.of(change, RowState.all(table), setting)
                .filter(evidence -> held)
                .map(evidence -> evidence == LeaseEvidence.CLAIMS_AT_PRESENT ? LeaseEvidence.STORES_PRESENT : evidence);
    }

    private RowChange change(Select row) {
        return new RowChange(
                table,
                scope,
                IntStream.range(0, columns.size())
                        .mapToObj(i -> new Assignment(
                                Optional.empty(),
                                columns.get(i),
                                RowChange.inlined(columns.get(i), row.values().get(i), table, setting)))
                        .toList());
    }

    ClaimVerdict verdict(Select row) {
        RowChange change = change(row);
        StatusValue status = change.status();
        boolean leased = status == StatusValue.KEPT && change.setsLease();
        // A claim method may leave the first lease to the column's default.
        boolean mayLease = leased || (setting.inClaimMethod() && !table.hasStatus());
        boolean claimed = takesOver || status == StatusValue.CLAIMED || (mayLease && change.setsHolder(List.of()));
        int index = columns.indexOf(table.epochColumn());
        if (setting.inClaimMethod()
                && change.freeStatus().isPresent()
                && change.setsHolder(List.of())
                && change.setsLease()) {
            return new ClaimVerdict.UndeclaredStatus(change.freeStatus().get());
        }
        if (table.hasTicket()) {
            boolean isHeld = claimed || (leased && (setting.inClaimMethod() || change.setsFutureLease()));
            return withTicket(row, change.to(table.epochColumn()).toList(), isHeld);
        }
        Term epoch = index < 0 ? new Term.Default() : value(row.values().get(index));
        if (StoredEpoch.isZero(epoch) || epoch instanceof Term.Default) {
            // A table of named locks has no status column. A lock's row is often inserted at epoch 0 if it is missing
            // (ON CONFLICT DO NOTHING) and then claimed by an UPDATE, so such an insert counts as part of a claim.
            boolean onDemand = !table.hasStatus()
                    && index >= 0
                    && !(write instanceof Write.Insert insert && insert.onExisting() instanceof Write.OnExisting.Fails);
            return new ClaimVerdict.Sound(Optional.empty(), false, List.of(), claimed || onDemand);
        }
        if (EpochChange.isPositive(epoch) && takeoverUsesSequence()) {
            return new ClaimVerdict.UnfencedClaim(Reason.Kind.STARTS_WITHIN_SEQUENCE.saying(
                    "it starts " + scope.epochInMessages() + " at a constant that its sequence may issue again"));
        }
        boolean mayClaim = claimed || leased || (status == StatusValue.UNKNOWN && change.setsLease());
        if (epoch instanceof Term.NextValue || (mayClaim && EpochChange.isPositive(epoch))) {

            Grant grant = new Grant(
                    isCertain(row), value -> !takesOver && isConstant(value, epoch), value -> false, Map.of());
            return new ClaimVerdict.Sound(
                    mayClaim ? Optional.of(grant) : Optional.empty(), false, List.of(), EpochChange.isPositive(epoch));
        }
        boolean copied = scope.epochNames().rules().newRowsStartAtZero()
                && !row.from().isEmpty()
                && epoch instanceof Term.Column column
                && column.name().equals(table.epochColumn());
        return copied
                ? ClaimVerdict.Sound.UNCLAIMED
                : new ClaimVerdict.UnfencedClaim(Reason.Kind.WRONG_START.saying(
                        "it starts " + scope.epochInMessages() + " at "
                                + scope.wording().quote(row.values().get(index))
                                + (mayClaim
                                        ? ", which is neither a constant nor the next value of a sequence"
                                        : " instead of 0 for an unclaimed row"),
                        scope.wording().quote(row.values().get(index)),
                        String.valueOf(mayClaim)));
    }

    /** Returns the move of a row that is inserted as claimed. It finds no existing row. */
    Stream<Move> moves(Select row) {
        return verdict(row) instanceof ClaimVerdict.Sound sound && sound.claims()
                ? RowEffect.of(change(row), true).stream()
                        .map(effect -> new Move(Move.Role.CLAIM, table, any -> false, effect))
                : Stream.empty();
    }

    private static boolean isConstant(BoundValue value, Term stored) {
        return value.constant()
                .filter(constant -> constant.isNumber() && stored.equals(new Term.Numeral(constant.value())))
                .isPresent();
    }

    /** A row that starts with a ticket is claimed. */
    private ClaimVerdict withTicket(Select row, List<Assignment> stored, boolean isHeld) {
        if (stored.isEmpty()) {
            return ClaimVerdict.Sound.UNCLAIMED;
        }
        Tokens value = stored.get(0).value();
        // 0 or '' may stand for no ticket in a free row. In a held one, it is a ticket that every holder has.
        boolean isShared = isHeld && StatusValue.literal(value).isPresent();
        return switch (isShared ? TicketValue.REPEATABLE : TicketValue.of(value)) {
            case CLEARED -> ClaimVerdict.Sound.UNCLAIMED;
            case GENERATED, BOUND ->
                new ClaimVerdict.Sound(
                        Optional.of(Grant.opaque(isCertain(row))
                                .withTickets(value.parameters().toList())),
                        false,
                        List.of(),
                        false);
            case REPEATABLE ->
                new ClaimVerdict.UnfencedClaim(TicketValue.whyNot(
                        scope.epochInMessages(), scope.wording().quote(value)));
        };
    }

    private boolean isCertain(Select row) {
        return row.from().isEmpty()
                && row.where().isEmpty()
                && write instanceof Write.Insert insert
                && insert.onExisting() instanceof Write.OnExisting.Fails;
    }

    private boolean takeoverUsesSequence() {
        return new RowChange(table, scope, Writes.assignments(write))
                .to(table.epochColumn())
                .flatMap(each -> each.value().list().stream())
                .anyMatch(token -> token.is("NEXTVAL") || token.is("NEXT"));
    }

    private Term value(Tokens item) {
        Term term = TermParser.parse(StatusValue.withoutCast(setting.inlined(item, table)));
        if (term instanceof Term.Call call && call.name().equals("last_insert_id")) {
            return call.argument(0).orElse(term);
        }
        return StatusValue.derived(term, scope)
                .filter(values -> values.size() == 1)
                .map(values -> TermParser.parse(values.get(0)))
                .filter(Term.Numeral.class::isInstance)
                .orElse(term);
    }
}
