package dev.fencing.sql.proof.claim;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Judges a claim that relies on an epoch which it has read earlier. That epoch shows that nobody has claimed the job
 * since, but a cancel may have left it as it was.
 */
public final class SeenEpochs {

    private final List<Move> moves;
    private final Set<String> waiting;
    private final Set<String> seen;
    private final Set<String> named;

    /**
     * Such a claim does not show which statuses wait for a worker, so this asks the other statements.
     *
     * @param literals those of all moves
     * @param polled the literals that the queries of the epoch ask for
     */
    public SeenEpochs(List<Move> moves, Collection<String> literals, Collection<String> polled) {
        this.moves = moves;
        this.named = literals.stream().map(StatusValue::normalize).collect(Collectors.toSet());
        this.waiting = polled.isEmpty()
                ? stored(move -> move.role() == Move.Role.OTHER && move.waitsForExpiry())
                : polled.stream().map(StatusValue::normalize).collect(Collectors.toSet());
        // A job that its holder has ended is not offered to a claim, so retrying it cancels nothing.
        Set<String> ended = stored(move -> move.role() == Move.Role.HOLDER && move.endsClaim());
        this.seen = Stream.of(
                        literals.stream().map(StatusValue::normalize).filter(each -> !ended.contains(each)),
                        waiting.stream(),
                        Stream.of(JobRow.OTHER))
                .flatMap(each -> each)
                .collect(Collectors.toSet());
    }

    /** Returns the literals of all moves, among which is each status that one of them tests or stores. */
    Set<String> named() {
        return named;
    }

    /** Returns the cancels that a claim undoes. */
    Optional<Protocol.Fault> faultOf(Move claim, WaitingStatuses asked) {
        List<Move> cancels = claim.comparesEpoch()
                ? moves.stream()
                        .filter(each -> cancels(each, asked) && undoes(claim, each))
                        .toList()
                : List.of();
        return cancels.stream()
                .findFirst()
                .map(cancel -> new Protocol.Fault(List.of(Optional.of(cancel), Optional.of(claim)), cancels));
    }

    private boolean cancels(Move move, WaitingStatuses asked) {
        return (move.role() == Move.Role.OTHER || move.role() == Move.Role.OVERRULE)
                && !move.waitsForExpiry()
                && move.endsClaim()
                && !move.effect().dropsEpoch()
                && move.effect()
                        .status()
                        .filter(status -> !waiting.contains(status) && !asked.isAskedFor(status))
                        .isPresent();
    }

    private boolean undoes(Move claim, Move cancel) {
        return seen.stream()
                .flatMap(status ->
                        Stream.of(RowState.Lease.NULL, RowState.Lease.EXPIRED).map(lease -> new JobRow(status, lease)))
                .anyMatch(row -> claim.finds(row)
                        && cancel.mayFind(row)
                        && claim.finds(cancel.effect().apply(row)));
    }

    private Set<String> stored(Predicate<Move> by) {
        return moves.stream()
                .filter(by)
                .flatMap(move -> move.effect().status().stream())
                .collect(Collectors.toSet());
    }
}
