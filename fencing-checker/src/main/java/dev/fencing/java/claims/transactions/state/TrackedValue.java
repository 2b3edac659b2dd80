package dev.fencing.java.claims.transactions.state;

import dev.fencing.java.program.types.ThrownType;
import java.util.Collection;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What is known about a value.
 *
 * @param claims the claims from which it is computed
 * @param exact whether it is a claim, an input, or an unchanged part of one, rather than computed or read from a table
 * @param epoch whether it is the epoch of its claim
 * @param handle the database object that it is or comes from
 * @param object its {@link TrackedClosure}, {@link ThrownType} or {@link RowValue}
 */
public record TrackedValue(
        Set<ClaimId> claims,
        boolean exact,
        boolean epoch,
        TrackedConstant constant,
        Handle handle,
        @Nullable Object object,
        Optional<Identity> identity,
        Set<Label> taints) {

    /** Passes to all that is computed from a value. */
    public interface Label {}

    public enum Taint implements Label {
        /** It was read from a claim table, and may belong to a job that the worker has not claimed. */
        CANDIDATE,
        /** It comes from the latest claim, which was made inside a longer transaction. */
        UNCOMMITTED
    }

    public static final TrackedValue UNKNOWN = new TrackedValue(
            Set.of(), false, false, TrackedConstant.UNKNOWN, Handle.NONE, null, Optional.empty(), Set.of());
    public static final TrackedValue INPUT = UNKNOWN.asExact(true);

    /**
     * Ties a value to the database.
     *
     * @param connection the connection on which it runs statements, unless it looks that up for each of them
     * @param context the connection of the persistence context that has loaded it
     * @param prepared the statements that it runs when it is executed
     */
    public record Handle(ConnectionId connection, ConnectionId context, Set<Site> prepared) {

        public static final Handle NONE = new Handle(ConnectionId.NONE, ConnectionId.NONE, Set.of());

        Handle join(Handle other) {
            return new Handle(
                    connection.join(other.connection),
                    context.join(other.context),
                    ClaimId.union(prepared, other.prepared));
        }

        public Handle onlyContext() {
            return new Handle(ConnectionId.NONE, context, Set.of());
        }
    }

    public static TrackedValue of(TrackedConstant constant) {
        return INPUT.is(constant);
    }

    public static TrackedValue on(ConnectionId connection) {
        return INPUT.with(new Handle(connection, ConnectionId.NONE, Set.of()));
    }

    /** Returns a value that is computed from others. */
    public static TrackedValue from(Collection<TrackedValue> operands) {
        Set<ClaimId> claims = Set.of();
        Set<Label> taints = Set.of();
        for (TrackedValue each : operands) {
            claims = ClaimId.union(each.claims, claims);
            taints = ClaimId.union(each.taints, taints);
        }
        return UNKNOWN.with(claims).tainted(taints);
    }

    public TrackedValue is(TrackedConstant other) {
        return new TrackedValue(claims, exact, epoch, other, handle, object, identity, taints);
    }

    public TrackedValue with(Set<ClaimId> others) {
        return new TrackedValue(others, exact, epoch, constant, handle, object, identity, taints);
    }

    public TrackedValue with(Handle other) {
        return new TrackedValue(claims, exact, epoch, constant, other, object, identity, taints);
    }

    public TrackedValue asExact(boolean isExact) {
        return new TrackedValue(claims, isExact, epoch && isExact, constant, handle, object, identity, taints);
    }

    public TrackedValue asEpoch(boolean isEpoch) {
        return new TrackedValue(claims, exact, isEpoch, constant, handle, object, identity, taints);
    }

    public TrackedValue holding(@Nullable Object other) {
        return new TrackedValue(claims, exact, epoch, constant, handle, other, identity, taints);
    }

    public TrackedValue ofEarlierJob() {
        return with(ClaimId.union(claims, Set.of(ClaimId.EARLIER)));
    }

    public TrackedValue named(Optional<Identity> other) {
        return new TrackedValue(claims, exact, epoch, constant, handle, object, other, taints);
    }

    public TrackedValue tainted(Set<Label> more) {
        return new TrackedValue(claims, exact, epoch, constant, handle, object, identity, ClaimId.union(taints, more));
    }

    public TrackedValue without(Label taint) {
        return new TrackedValue(
                claims, exact, epoch, constant, handle, object, identity, ClaimId.without(taints, Set.of(taint)));
    }

    public TrackedValue asCandidate(boolean isCandidate) {
        return isCandidate ? tainted(Set.of(Taint.CANDIDATE)) : this;
    }

    public boolean has(Label taint) {
        return taints.contains(taint);
    }

    public ConnectionId connection() {
        return handle.connection();
    }

    public Optional<TrackedClosure> closure() {
        return object instanceof TrackedClosure closure ? Optional.of(closure) : Optional.empty();
    }

    public Optional<ThrownType> thrown() {
        return object instanceof ThrownType thrown ? Optional.of(thrown) : Optional.empty();
    }

    /** Returns the one claim that it belongs to. */
    public Optional<ClaimId> claim() {
        return claims.stream().findFirst().filter(only -> claims.size() == 1 && !only.many());
    }

    /** Whether it is not known to be the opposite. */
    public boolean mayBe(boolean truth) {
        return !constant.equals(TrackedConstant.of(!truth));
    }

    public TrackedValue join(TrackedValue other) {
        if (equals(other)) {
            return this;
        }
        // Nothing can be done with null, so a variable that starts as null is what it is given later.
        if ((constant.kind() == TrackedConstant.Kind.NULL) != (other.constant.kind() == TrackedConstant.Kind.NULL)) {
            TrackedValue given = constant.equals(TrackedConstant.NULL) ? other : this;
            return given.holding(
                            given.object instanceof RowValue.Column || given.object instanceof RowValue.OneOf
                                    ? null
                                    : given.object)
                    .with(ClaimId.union(claims, other.claims))
                    .is(TrackedConstant.UNKNOWN);
        }
        return new TrackedValue(
                ClaimId.union(claims, other.claims),
                exact && other.exact,
                epoch && other.epoch,
                constant.join(other.constant),
                handle.join(other.handle),
                joinedObject(other),
                identity.equals(other.identity) ? identity : Optional.empty(),
                ClaimId.union(taints, other.taints));
    }

    /** Each join compares many values, most of which are the same object. The generated method is much slower. */
    @Override
    public boolean equals(@Nullable Object other) {
        return this == other
                || (other instanceof TrackedValue that
                        && exact == that.exact
                        && epoch == that.epoch
                        && Objects.equals(identity, that.identity)
                        && Objects.equals(constant, that.constant)
                        && Objects.equals(handle, that.handle)
                        && Objects.equals(object, that.object)
                        && claims.equals(that.claims)
                        && taints.equals(that.taints));
    }

    @Override
    public int hashCode() {
        return Objects.hash(claims, exact, epoch, constant, handle, object, identity, taints);
    }

    private @Nullable Object joinedObject(TrackedValue other) {
        if (!choices().isEmpty()
                && !other.choices().isEmpty()
                && !constant.join(other.constant).isKnown()) {
            return new RowValue.OneOf(ClaimId.union(choices(), other.choices()));
        } else if ((constant.kind() == TrackedConstant.Kind.NO_ROWS)
                        != (other.constant.kind() == TrackedConstant.Kind.NO_ROWS)
                && (constant.equals(TrackedConstant.NO_ROWS) ? other : this).object instanceof RowValue.Whole row) {
            return row;
        }
        return Objects.equals(object, other.object) ? object : null;
    }

    private Set<TrackedConstant> choices() {
        if (constant.kind() == TrackedConstant.Kind.ENUM || constant.kind() == TrackedConstant.Kind.TEXT) {
            return Set.of(constant);
        }
        return object instanceof RowValue.OneOf choice ? choice.constants() : Set.of();
    }
}
