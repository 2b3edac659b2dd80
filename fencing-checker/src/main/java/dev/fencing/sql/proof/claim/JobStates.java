package dev.fencing.sql.proof.claim;

import dev.fencing.sql.tables.ClaimTable;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The states that one job can reach, each with a shortest way there.
 *
 * <p>One worker is enough, because each statement has been proved to fail after a later claim. A state is a status, one
 * of three leases, a {@link Phase} and a flag, so there are at most 24 for each status. The other columns do not
 * multiply them: a state keeps only the values on which all ways to it agree, and is visited again if it loses one.
 */
final class JobStates {

    /** How the job has ended, if it has. */
    enum Phase {
        OPEN,
        /** Other code has given it up because its lease had expired. A claim may be meant to retry it. */
        FAILED,
        /** Its holder has finished it, or other code has cancelled it. */
        FINISHED,
        /** An {@link Move.Role#OVERRULE} move has ended its claim. */
        OVERRULED
    }

    /** @param isWorking whether the last worker has not ended its claim, and the row still has its epoch */
    record State(String status, RowState.Lease lease, Phase phase, boolean isWorking) {}

    /** A state with its row, and the last move on the way to it. An empty move is the expiry of the lease. */
    record Reached(State state, JobRow row, Optional<Move> move, Optional<Reached> before) {

        List<Optional<Move>> way() {
            Deque<Optional<Move>> way = new ArrayDeque<>();
            for (Optional<Reached> at = Optional.of(this);
                    at.isPresent();
                    at = at.get().before()) {
                way.push(at.get().move());
            }
            return List.copyOf(way);
        }
    }

    private final WaitingStatuses waiting;
    private final Map<State, Reached> states = new LinkedHashMap<>();
    private final List<Reached> visits = new ArrayList<>();
    private final Set<State> pending = new LinkedHashSet<>();

    /** For a state of an ended job, the moves that lead there by ending it, and the ended states that lead there. */
    private final Map<State, Set<Move>> endings = new HashMap<>();

    private final Map<State, Set<State>> earlier = new HashMap<>();

    /** Explores from the claims among the moves. */
    JobStates(List<Move> moves, WaitingStatuses waiting) {
        this.waiting = waiting;
        moves.stream().filter(move -> move.role() == Move.Role.CLAIM).forEach(this::claim);
        explore(moves, state -> true);
    }

    /** Explores from some states, for as long as the job stays ended and its holder goes on. */
    JobStates(List<Reached> ended, List<Move> moves, WaitingStatuses waiting) {
        this.waiting = waiting;
        ended.forEach(this::add);
        explore(moves, state -> state.phase() != Phase.OPEN && state.isWorking());
    }

    /** Returns the states, the nearest first. */
    Stream<Reached> all() {
        return visits.stream();
    }

    /** Returns the moves that have ended the job on a way to one of some states. */
    Set<Move> endingsBefore(Stream<Reached> ended) {
        Set<State> seen = ended.map(Reached::state).collect(Collectors.toCollection(HashSet::new));
        Set<Move> found = new HashSet<>();
        for (Deque<State> open = new ArrayDeque<>(seen); !open.isEmpty(); ) {
            State state = open.pop();
            found.addAll(endings.getOrDefault(state, Set.of()));
            earlier.getOrDefault(state, Set.of()).stream().filter(seen::add).forEach(open::add);
        }
        return found;
    }

    /** Returns the states in which a move has just overruled the holder. */
    List<Reached> overruledBy(Move move) {
        return Stream.concat(all(), running(move.table()))
                .flatMap(from -> after(from, move).stream())
                .toList();
    }

    /** Returns a running job of each held status, so that a proof does not rest on how a job gets there. */
    private Stream<Reached> running(ClaimTable table) {
        List<String> held = table.hasStatus() ? table.claimedStatuses() : List.of(JobRow.OTHER);
        return all().limit(1)
                .flatMap(claimed -> held.stream()
                        .map(status -> new JobRow(StatusValue.normalize(status), RowState.Lease.RUNNING))
                        .map(row -> reached(row, Phase.OPEN, true, claimed.move(), Optional.empty())));
    }

    private void claim(Move claim) {
        ClaimTable table = claim.table();
        // The database may keep a heartbeat by itself. An expiry that the claim does not set has to come from a
        // renewal.
        JobRow row = claim.effect()
                .apply(new JobRow(JobRow.OTHER, table.hasHeartbeat() ? RowState.Lease.RUNNING : RowState.Lease.NULL));
        for (String status :
                claim.countsAsHeld(row) || !table.hasStatus() ? List.of(row.status()) : table.claimedStatuses()) {
            JobRow held = new JobRow(StatusValue.normalize(status), row.lease(), row.columns());
            add(reached(held, Phase.OPEN, true, Optional.of(claim), Optional.empty()));
        }
    }

    private void explore(List<Move> moves, Predicate<State> wanted) {
        while (!pending.isEmpty()) {
            State state = pending.iterator().next();
            pending.remove(state);
            Reached from = Objects.requireNonNull(states.get(state));
            if (state.lease() == RowState.Lease.RUNNING) {
                add(reached(
                        from.row().with(RowState.Lease.EXPIRED),
                        state.phase(),
                        state.isWorking(),
                        Optional.empty(),
                        Optional.of(from)));
            }
            moves.forEach(move ->
                    after(from, move).filter(to -> wanted.test(to.state())).ifPresent(this::add));
        }
    }

    private void add(Reached found) {
        found.before()
                .map(Reached::state)
                .filter(any -> found.state().phase() != Phase.OPEN)
                .ifPresent(from -> {
                    if (from.phase() == found.state().phase()) {
                        earlier.computeIfAbsent(found.state(), key -> new HashSet<>())
                                .add(from);
                    } else {
                        endings.computeIfAbsent(found.state(), key -> new HashSet<>())
                                .add(found.move().orElseThrow());
                    }
                });
        Reached known = states.get(found.state());
        JobRow row = known == null ? found.row() : known.row().join(found.row());
        if (known == null || !row.equals(known.row())) {
            Reached joined = new Reached(found.state(), row, found.move(), found.before());
            states.put(found.state(), joined);
            visits.add(joined);
            pending.add(found.state());
        }
    }

    private Optional<Reached> after(Reached from, Move move) {
        boolean isWorking = from.state().isWorking();
        boolean canRun = switch (move.role()) {
            case HOLDER -> isWorking;
            case OTHER, OVERRULE -> true;
            // A claim leads to a first state again. What a wrong statement does has been reported.
            case CLAIM, CHECK, PURGE, UNFENCED -> false;
        };
        // What follows an overruling move is a proof, so there a status parameter may have any value.
        boolean isProof = move.role() == Move.Role.OVERRULE || from.state().phase() == Phase.OVERRULED;
        if (!canRun || move.deletes() || !(isProof ? move.mayFind(from.row()) : move.finds(from.row()))) {
            return Optional.empty();
        }
        JobRow row = move.effect().apply(from.row());
        boolean stops = move.role() == Move.Role.HOLDER
                ? move.endsClaim()
                : move.effect().dropsEpoch();
        return Optional.of(
                reached(row, phase(from, move, row), isWorking && !stops, Optional.of(move), Optional.of(from)));
    }

    private Phase phase(Reached from, Move move, JobRow row) {
        if (move.role() == Move.Role.OVERRULE) {
            return Phase.OVERRULED;
        } else if (row.status().equals(from.row().status())) {
            return from.state().phase();
        } else if (move.countsAsHeld(row) || waiting.isAskedFor(row.status())) {
            return Phase.OPEN;
        }
        // Even if the claims do not show which status waits, a user who changes a freed job has decided its fate.
        boolean decides = move.role() == Move.Role.OTHER && !move.waitsForExpiry() && !move.countsAsHeld(from.row());
        if (waiting.contains(row.status()) && !decides) {
            return Phase.OPEN;
        } else if (from.state().phase() == Phase.OVERRULED) {
            return Phase.OVERRULED;
        }
        return move.waitsForExpiry() && move.role() == Move.Role.OTHER ? Phase.FAILED : Phase.FINISHED;
    }

    private static Reached reached(
            JobRow row, Phase phase, boolean isWorking, Optional<Move> move, Optional<Reached> before) {
        return new Reached(new State(row.status(), row.lease(), phase, isWorking), row, move, before);
    }
}
