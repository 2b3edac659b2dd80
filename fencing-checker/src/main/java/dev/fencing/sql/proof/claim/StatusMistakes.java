package dev.fencing.sql.proof.claim;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Finds where the statements of a claim table contradict what the proof assumes about its statuses: that all held ones
 * are declared, and that each is compared as it is stored.
 */
public final class StatusMistakes {

    private final List<Move> moves;
    private final WaitingStatuses waiting;
    private final Set<String> free;
    private final List<Move> toUndeclared;

    /** {@code free} has the statuses, other than the held ones, that the statements name. */
    StatusMistakes(List<Move> moves, WaitingStatuses waiting, Set<String> free) {
        this.moves = moves;
        this.waiting = waiting;
        this.free = free;
        this.toUndeclared =
                moves.stream().filter(this::keepsJobUnderOtherStatus).toList();
    }

    /**
     * Returns the holder's step to an undeclared status, if a move then changes the job without the epoch while its
     * lease runs.
     */
    public Optional<Move> undeclaredBefore(Move move) {
        return toUndeclared.stream()
                .filter(step -> move.role() == Move.Role.OTHER
                        && move.finds(running(step.effect().status().orElseThrow()))
                        && !move.comparesEpoch())
                .findFirst();
    }

    /**
     * Returns a move whose status another one means to exclude, but spells in another letter case.
     *
     * @param literals the literals in the statement of each move
     */
    public Optional<Move> misspeltBy(Move move, Function<Move, List<String>> literals) {
        if (!move.mayFind(JobRow.OTHER)) {
            return Optional.empty();
        }
        List<String> compared = new ArrayList<>(literals.apply(move));
        compared.remove(move.status());
        return moves.stream()
                .filter(other -> !compared.contains(other.status())
                        && compared.stream().anyMatch(other.status()::equalsIgnoreCase))
                .filter(other -> other.effect()
                        .status()
                        .filter(status -> StatusValue.number(status).isEmpty() && !move.mayFind(status))
                        .isPresent())
                .findFirst()
                .filter(any -> !ignoresCase(literals));
    }

    /**
     * If the holder requires a status in another case than the claim stores, a collation or converter must make them
     * equal.
     */
    private boolean ignoresCase(Function<Move, List<String>> literals) {
        List<String> required = moves.stream()
                .filter(each -> each.role() == Move.Role.HOLDER && each.needsHeldJob())
                .flatMap(each -> literals.apply(each).stream())
                .toList();
        return moves.stream()
                .filter(each -> each.role() == Move.Role.CLAIM)
                .map(Move::status)
                .anyMatch(stored ->
                        required.stream().anyMatch(each -> each.equalsIgnoreCase(stored) && !each.equals(stored)));
    }

    private boolean keepsJobUnderOtherStatus(Move step) {
        boolean keepsLease = step.effect().lease().isEmpty() || step.renews();
        return keepsLease
                && step.effect()
                        .status()
                        .filter(status -> free.contains(status) && !status.equals(JobRow.OTHER))
                        .filter(status -> moves.stream().anyMatch(each -> takesBack(each, step, status)))
                        .isPresent()
                && step.comparesEpoch();
    }

    /** Whether a move gives the jobs of a status to another worker, but only after their leases have expired. */
    private boolean takesBack(Move move, Move step, String status) {
        boolean waits = move.finds(new JobRow(status, RowState.Lease.EXPIRED))
                && !move.finds(running(status))
                && !move.finds(new JobRow(JobRow.OTHER, RowState.Lease.EXPIRED));
        if (!waits) {
            return false;
        } else if (move.role() == Move.Role.CLAIM) {
            // A claim may also test the lease of every job that waits, or take it for the time of a retry.
            return !step.renews() && free.stream().anyMatch(each -> move.finds(running(each)));
        }
        return move.role() == Move.Role.OTHER
                && !waiting.isAskedFor(status)
                && move.effect().status().filter(waiting::contains).isPresent()
                && (!step.renews() || move.waitsForExpiry());
    }

    private static JobRow running(String status) {
        return new JobRow(status, RowState.Lease.RUNNING);
    }
}
