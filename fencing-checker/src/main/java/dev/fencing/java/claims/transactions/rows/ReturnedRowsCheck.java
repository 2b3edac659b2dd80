package dev.fencing.java.claims.transactions.rows;

import dev.fencing.java.claims.transactions.Gap;
import dev.fencing.java.claims.transactions.state.ClaimId;
import dev.fencing.java.claims.transactions.state.Invocation;
import dev.fencing.java.claims.transactions.state.LockedRow;
import dev.fencing.java.claims.transactions.state.PathMark;
import dev.fencing.java.claims.transactions.state.RowValue;
import dev.fencing.java.claims.transactions.state.State;
import dev.fencing.java.claims.transactions.state.TrackedConstant;
import dev.fencing.java.claims.transactions.state.TrackedValue;
import dev.fencing.java.flow.evaluation.EpochObjects;
import dev.fencing.java.program.assumptions.Premise;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.Position;
import dev.fencing.java.program.resolve.StaticType;
import dev.fencing.java.program.resolve.TypeScope;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks that a claim method returns only the locked rows that it has claimed, with the epochs that it has stored.
 *
 * <pre>{@code
 * Claim claim = new Claim(job.id, job.epoch);   // made too early: the previous holder has this epoch
 * job.epoch++;
 * return claim;
 * }</pre>
 *
 * <p>Every later check trusts the result of a claim method. So each value carries the rows and epochs from which it was
 * made, and each return compares them with what its path has stored. A result that cannot be traced is reported.
 */
public record ReturnedRowsCheck(RowTracker run, EntityListener listener) {
    /** The value is computed from a row. */
    private record FromRow(int row) implements TrackedValue.Label {}

    /** The value is computed from only the key of a row, and no claim's object has been made of it. */
    private record BareKey(int row) implements TrackedValue.Label {}

    /** The value has an object in it that was made with this epoch; see {@link PathMark.Claimed}. */
    private record WithEpoch(Object epoch) implements TrackedValue.Label {}

    private record Faulty(Gap gap) implements TrackedValue.Label {}

    /** The key of a row that has been left without a claim. No row has this number. */
    private static final BareKey UNCLAIMED_KEY = new BareKey(-1);

    static TrackedValue of(int row, TrackedValue value) {
        return value.without(TrackedValue.Taint.CANDIDATE).tainted(Set.of(new FromRow(row)));
    }

    static TrackedValue keyOf(int row, TrackedValue value) {
        return relabel(value, new FromRow(row), new BareKey(row));
    }

    private static TrackedValue relabel(TrackedValue value, TrackedValue.Label from, TrackedValue.Label to) {
        return value.has(from) ? value.without(from).tainted(Set.of(to)) : value;
    }

    /** Judges the values of a row before its place locks the next one. */
    static State renewed(int row, State state) {
        BareKey key = new BareKey(row);
        TrackedValue.Label judged = claimed(row, state).isPresent() ? new FromRow(row) : UNCLAIMED_KEY;
        return state.replacing(value -> value.has(key), value -> relabel(value, key, judged))
                .replacing(value -> value.has(new FromRow(row)), value -> {
                    TrackedValue rest = value.without(new FromRow(row));
                    return claimed(row, state)
                            .map(each -> rest.without(new WithEpoch(each.epoch())))
                            .orElseGet(() -> rest.tainted(Set.of(new Faulty(Gap.NOT_CLAIMED))));
                })
                .unmarked(mark -> mark instanceof PathMark.Claimed claimed && claimed.row() == row);
    }

    /** Returns the epoch with which a row is claimed. It is not if it has been given a status that ends the job. */
    public static Optional<Object> newEpoch(RowMapping mapping, LockedRow row) {
        boolean ends = row.all(LockedRow.Stored.class)
                .anyMatch(each -> mapping.isStatus(each.attribute())
                        && !each.sql().equals(LockedRow.ANY_VALUE)
                        && !mapping.isHeld(each.sql()));
        return row.all(LockedRow.Stored.class)
                .filter(each -> !ends
                        && mapping.isEpoch(each.attribute())
                        && !each.value().constant().isKnown())
                .findFirst()
                .map(each -> epochIn(each.value()));
    }

    State changed(int row, State before) {
        State state = before.unmarked(mark -> mark instanceof PathMark.Claimed claimed && claimed.row() == row);
        return state.row(row)
                .filter(each -> each.has(LockedRow.Flag.IN_CLAIM_METHOD))
                .flatMap(each -> newEpoch(run.rows.source(row).mapping(), each))
                .map(each -> state.marked(new PathMark.Claimed(row, each)))
                .orElse(state);
    }

    /** Notes with which epoch a constructor makes a claim's object. */
    public TrackedValue constructed(Invocation call, String type, TrackedValue object) {
        if (!run.rows.areInUse()
                || call.arguments().stream().anyMatch(each -> each.object() instanceof RowValue.Others)) {
            return object;
        }
        List<String> epochs = new EpochObjects(run.model.module()).epochFields(type);
        if (epochs.isEmpty()) {
            return object;
        }
        TrackedValue.Label label = run.model.keyFields().filledBy(call.body(), call.call(), type).entrySet().stream()
                .filter(each -> epochs.contains(each.getValue().field().name())
                        && each.getKey() < call.arguments().size())
                .findFirst()
                .<TrackedValue.Label>map(
                        each -> new WithEpoch(epochIn(call.arguments().get(each.getKey()))))
                .orElse(new Faulty(Gap.RETURNS_OTHER_EPOCH));
        // With an epoch beside it, a key is a job that somebody may work on.
        TrackedValue claim = object;
        for (TrackedValue.Label each : object.taints()) {
            if (each instanceof BareKey key) {
                claim = relabel(claim, key, new FromRow(key.row()));
            }
        }
        return claim.without(TrackedValue.Taint.CANDIDATE).tainted(Set.of(label));
    }

    /** Checks the results of a method, if it is a claim method that has claimed a locked row. */
    public List<State.Result> returned(Member method, List<State.Result> results) {
        if (results.stream()
                        .flatMap(each -> each.state().marks().stream())
                        .noneMatch(PathMark.Claimed.class::isInstance)
                || !run.model.claims(method)) {
            return results;
        }
        StaticType type = new TypeScope(run.model.module(), method)
                .result(method.method())
                .content();
        boolean isTraced = !run.model.types().holdsClaims(type)
                || results.stream()
                        .flatMap(each -> each.value().taints().stream())
                        .anyMatch(each ->
                                each instanceof FromRow || each instanceof BareKey || each instanceof WithEpoch);
        results.stream()
                .flatMap(each -> fault(method, type, each).stream())
                .findFirst()
                .or(() -> isTraced || isAssumed(method) ? Optional.empty() : Optional.of(Gap.RETURNS_OTHER_EPOCH))
                .ifPresent(listener::failClaim);
        return results.stream()
                .map(each -> each.state()
                        .unmarked(PathMark.Claimed.class::isInstance)
                        .giving(each.value()))
                .toList();
    }

    private Optional<Gap> fault(Member method, StaticType type, State.Result result) {
        TrackedValue value = result.value();
        State state = result.state();
        if (method.method().isVoid() || value.object() instanceof RowValue.Others || meansNoClaim(value.constant())) {
            return Optional.empty();
        }
        Set<Object> stored = state.marks().stream()
                .flatMap(each -> each instanceof PathMark.Claimed claimed ? Stream.of(claimed.epoch()) : Stream.empty())
                .collect(Collectors.toSet());
        List<Object> epochs = value.taints().stream()
                .flatMap(each -> each instanceof WithEpoch with ? Stream.of(with.epoch()) : Stream.empty())
                .toList();
        List<Integer> rows = value.taints().stream()
                .flatMap(each -> each instanceof FromRow from ? Stream.of(from.row()) : Stream.empty())
                .toList();
        if (!run.model.types().holdsClaims(type)) {
            if (stored.isEmpty()) {
                return Optional.of(Gap.NOT_CLAIMED);
            }
            return value.constant().isBoolean() || stored.contains(epochIn(value))
                    ? Optional.empty()
                    : Optional.of(Gap.RETURNS_OTHER_EPOCH);
        } else if (value.has(TrackedValue.Taint.CANDIDATE)
                || value.has(new Faulty(Gap.NOT_CLAIMED))
                || rows.stream().anyMatch(row -> claimed(row, state).isEmpty())) {
            return Optional.of(Gap.NOT_CLAIMED);
        }
        // A parked job may be reported by its key. That nobody works on it is the user's word.
        boolean hasOtherKey = value.taints().stream()
                .anyMatch(each ->
                        each instanceof BareKey key && claimed(key.row(), state).isEmpty());
        if (hasOtherKey && !isAssumed(method)) {
            return Optional.of(Gap.NOT_CLAIMED);
        }
        boolean isOfRow = !rows.isEmpty() || value.taints().stream().anyMatch(BareKey.class::isInstance);
        boolean hasEpoch = !epochs.isEmpty()
                || (!isOfRow
                        ? value.claims().isEmpty() || value.claims().stream().allMatch(ClaimId::many)
                        : run.model.sql().mayLeadToJob(type));
        boolean isOther = !stored.containsAll(epochs)
                || ((!hasEpoch || value.has(new Faulty(Gap.RETURNS_OTHER_EPOCH))) && !isAssumed(method));
        return isOther ? Optional.of(Gap.RETURNS_OTHER_EPOCH) : Optional.empty();
    }

    private boolean isAssumed(Member method) {
        return run.model.assumes(
                Premise.SAME_JOB,
                Position.of(method),
                "the result has the epoch or ticket that the method has stored, and none if it has claimed nothing");
    }

    private static Optional<PathMark.Claimed> claimed(int row, State state) {
        return state.marks().stream()
                .flatMap(each -> each instanceof PathMark.Claimed claimed && claimed.row() == row
                        ? Stream.of(claimed)
                        : Stream.empty())
                .findFirst();
    }

    private static Object epochIn(TrackedValue value) {
        return value.object() instanceof RowValue.Column column && column.isAsRead() ? column : value.identity();
    }

    private static boolean meansNoClaim(TrackedConstant result) {
        return Set.of(TrackedConstant.NULL, TrackedConstant.NO_ROWS, TrackedConstant.FALSE)
                        .contains(result)
                || (result.isNumber() && result.number() <= 0);
    }
}
