package dev.fencing.sql.proof.claim;

import dev.fencing.sql.proof.claim.JobStates.Phase;
import dev.fencing.sql.proof.claim.JobStates.Reached;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Judges the statements of one claim table together, by running their {@link Move moves} in every order on one job.
 *
 * <ol>
 *   <li>After other code has given the job up, its holder must not complete it, free it or pass a claim check.
 *   <li>A claim that compares an epoch must not take a job that was cancelled since that epoch was read.
 *   <li>An expired lease should not reopen a job that has finished.
 *   <li>A job that is selected first, and deleted later, must not be claimed in between.
 * </ol>
 *
 * <p>A holder may still finish a job that was only freed, because nobody has replaced it yet.
 */
public final class Protocol {

    /**
     * A shortest order that breaks a rule.
     *
     * @param order its moves, where an empty one is the expiry of the lease
     * @param partners all moves with which the judged one breaks the rule
     */
    public record Fault(List<Optional<Move>> order, List<Move> partners) {}

    private final List<Move> moves;
    private final boolean updatesMayFence;
    private final WaitingStatuses waiting;
    private final JobStates states;
    private final SeenEpochs seen;
    private final StatusMistakes mistakes;

    /**
     * Explores the moves.
     *
     * @param literals the literals in the claims, among which are the statuses that they ask for
     * @param updatesMayFence whether any update by the holder, even a renewal, may be the claim check of a write
     */
    public Protocol(List<Move> moves, Collection<String> literals, boolean updatesMayFence, SeenEpochs seen) {
        this.seen = seen;
        this.moves = List.copyOf(moves);
        this.updatesMayFence = updatesMayFence;
        List<Move> claims = by(Move.Role.CLAIM).toList();
        Set<String> free = Stream.concat(
                        literals.stream().map(StatusValue::normalize),
                        moves.stream().flatMap(move -> move.effect().status().stream()))
                .filter(status -> claims.stream().noneMatch(claim -> StatusValue.isClaimed(status, claim.table())))
                .collect(Collectors.toSet());
        this.waiting = new WaitingStatuses(claims, free);
        this.mistakes = new StatusMistakes(this.moves, waiting, free);
        this.states = new JobStates(moves, waiting);
    }

    public StatusMistakes mistakes() {
        return mistakes;
    }

    /** Whether it has a claim and a statement of the holder. Otherwise those must be out of view. */
    public boolean hasWorker() {
        return by(Move.Role.CLAIM).findAny().isPresent()
                && by(Move.Role.HOLDER, Move.Role.CHECK).findAny().isPresent();
    }

    /** Whether a claim asks for this status by name. */
    public boolean claimsFrom(String status) {
        return waiting.isAskedFor(StatusValue.normalize(status));
    }

    /** Returns a held status in the letter case of the statements, which may differ from that of the declaration. */
    public String spelling(String declared) {
        return moves.stream()
                .map(Move::status)
                .filter(declared::equalsIgnoreCase)
                .findFirst()
                .orElse(declared);
    }

    /** Returns the fault for which a move has to change. The move need not be one of the protocol's own. */
    public Optional<Fault> faultOf(Move move) {
        return switch (move.role()) {
            case HOLDER, CHECK, UNFENCED ->
                fault(move, at -> isGivenUp(at) && move.finds(at.row()) && ignoresEnd(move, at));
            case CLAIM -> seen.faultOf(move, waiting).or(() -> revival(move));
            case OTHER -> revival(move);
            case OVERRULE -> unnoticed(move);
            case PURGE -> claimedSince(move);
        };
    }

    /** Whether a move is a claim that takes a job which was cancelled since its epoch was read. */
    public boolean undoesCancel(Move move) {
        return move.role() == Move.Role.CLAIM && seen.faultOf(move, waiting).isPresent();
    }

    /** Returns a move that may give a selected job to a worker, with whatever lease the job has. */
    private Optional<Fault> claimedSince(Move purge) {
        Set<String> statuses = new TreeSet<>(seen.named());
        statuses.addAll(List.of(JobRow.OTHER, JobRow.NULL));
        purge.table().claimedStatuses().forEach(each -> statuses.add(StatusValue.normalize(each)));
        Set<String> reached = statuses.stream().filter(purge::mayFind).collect(Collectors.toCollection(TreeSet::new));
        for (Deque<String> pending = new ArrayDeque<>(reached); !pending.isEmpty(); ) {
            String status = pending.pop();
            if (purge.countsAsHeld(new JobRow(status, RowState.Lease.NULL))) {
                return Optional.of(new Fault(List.of(Optional.of(purge)), List.of()));
            }
            for (Move move : moves.stream().filter(each -> each.mayFind(status)).toList()) {
                Optional<String> stored = move.effect().status();
                if (move.role() == Move.Role.CLAIM || stored.equals(Optional.of(JobRow.OTHER))) {
                    return Optional.of(new Fault(List.of(Optional.of(move), Optional.of(purge)), List.of(move)));
                }
                stored.filter(reached::add).ifPresent(pending::add);
            }
        }
        return Optional.empty();
    }

    private Optional<Fault> revival(Move move) {
        return move.waitsForExpiry() ? fault(move, at -> revives(move, at)) : Optional.empty();
    }

    /** If a move has overruled the holder, that move gets the finding, because it is the one that needs a proof. */
    private static boolean isGivenUp(Reached at) {
        return at.state().isWorking()
                && (at.state().phase() == Phase.FAILED || at.state().phase() == Phase.FINISHED);
    }

    /** Whether it matters that a holder's move finds a job which has ended. A mere renewal does no harm by itself. */
    private boolean ignoresEnd(Move move, Reached at) {
        return move.role() != Move.Role.HOLDER
                || updatesMayFence
                || move.endsClaim()
                || !move.effect().apply(at.row()).status().equals(at.row().status());
    }

    /** A statement that names the finished status means to take such a job, as one of a recurring job does. */
    private boolean revives(Move move, Reached at) {
        JobRow row = at.row();
        boolean isFinished = (at.state().phase() == Phase.FINISHED || at.state().phase() == Phase.OVERRULED)
                && !move.countsAsHeld(row)
                && !waiting.contains(row.status());
        return isFinished
                && move.finds(row)
                && move.finds(new JobRow(JobRow.OTHER, row.lease(), row.columns()))
                && !move.effect().apply(row).status().equals(row.status());
    }

    private Optional<Fault> fault(Move move, Predicate<Reached> isFault) {
        return states.all().filter(isFault).findFirst().map(at -> {
            Set<Move> endings = states.endingsBefore(states.all().filter(isFault));
            return new Fault(
                    order(at, move), moves.stream().filter(endings::contains).toList());
        });
    }

    /** This accepts a statement, so a status that the holder compares with an unknown value proves nothing. */
    private Optional<Fault> unnoticed(Move overrule) {
        // Each other move of this kind answers for itself.
        List<Reached> ended = states.overruledBy(overrule);
        JobStates after =
                new JobStates(ended, by(Move.Role.HOLDER, Move.Role.OTHER).toList(), waiting);
        Map<Move, List<Optional<Move>>> orders = new LinkedHashMap<>();
        by(Move.Role.HOLDER, Move.Role.CHECK, Move.Role.UNFENCED)
                .forEach(move -> after.all()
                        .filter(at -> at.state().isWorking() && move.mayFind(at.row()) && ignoresEnd(move, at))
                        .findFirst()
                        .ifPresent(at -> orders.put(move, order(at, move))));
        return orders.values().stream()
                .min(Comparator.comparingInt(List::size))
                .map(order -> new Fault(order, List.copyOf(orders.keySet())));
    }

    private static List<Optional<Move>> order(Reached at, Move last) {
        return Stream.concat(at.way().stream(), Stream.of(Optional.of(last))).toList();
    }

    private Stream<Move> by(Move.Role... roles) {
        return moves.stream().filter(move -> List.of(roles).contains(move.role()));
    }
}
