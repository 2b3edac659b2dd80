package dev.fencing.code.commit;

import java.util.Collection;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * What is known about a value.
 *
 * @param claims the claims from which it is computed
 * @param exact whether it is a claim, an input, or an unchanged part of one, rather than computed or read from a table
 * @param epoch whether it is the epoch of its claim
 * @param constant a literal, an enum constant or one of the markers below; empty if unknown
 * @param handle the database object that it is or comes from
 * @param object its {@link Closure} or its {@link Thrown}
 */
record Tracked(
        Set<ClaimId> claims,
        boolean exact,
        boolean epoch,
        String constant,
        Handle handle,
        @Nullable Object object) {

    static final String NULL = "null";
    static final String NOT_NULL = "<object>";
    static final String ROWS = "<rows>";
    static final String NO_ROWS = "<no rows>";

    static final Tracked UNKNOWN = new Tracked(Set.of(), false, false, "", Handle.NONE, null);
    static final Tracked INPUT = UNKNOWN.asExact(true);

    /**
     * Ties a value to the database. Each name is empty if there is none.
     *
     * @param connection the connection on which it runs statements, unless it looks that up for each of them
     * @param context the connection of the persistence context that has loaded it
     * @param prepared the statements that it runs when it is executed
     */
    record Handle(String connection, String context, Set<Site> prepared) {

        static final Handle NONE = new Handle("", "", Set.of());

        /** A connection on which no transaction is ever known. */
        static final String ANY = "?";

        Handle join(Handle other) {
            return new Handle(
                    connection.equals(other.connection) ? connection : ANY,
                    context.equals(other.context) ? context : ANY,
                    ClaimId.union(prepared, other.prepared));
        }
    }

    static Tracked of(String constant) {
        return INPUT.is(constant);
    }

    static Tracked on(String connection) {
        return INPUT.with(new Handle(connection, "", Set.of()));
    }

    /** Returns a value that is computed from others. */
    static Tracked from(Collection<Tracked> operands) {
        return UNKNOWN.with(
                operands.stream().flatMap(each -> each.claims.stream()).collect(Collectors.toSet()));
    }

    Tracked is(String other) {
        return new Tracked(claims, exact, epoch, other, handle, object);
    }

    Tracked with(Set<ClaimId> others) {
        return new Tracked(others, exact, epoch, constant, handle, object);
    }

    Tracked with(Handle other) {
        return new Tracked(claims, exact, epoch, constant, other, object);
    }

    Tracked asExact(boolean isExact) {
        return new Tracked(claims, isExact, epoch && isExact, constant, handle, object);
    }

    Tracked asEpoch(boolean isEpoch) {
        return new Tracked(claims, exact, isEpoch, constant, handle, object);
    }

    Tracked holding(@Nullable Object other) {
        return new Tracked(claims, exact, epoch, constant, handle, other);
    }

    String connection() {
        return handle.connection();
    }

    Optional<Closure> closure() {
        return object instanceof Closure closure ? Optional.of(closure) : Optional.empty();
    }

    Optional<Thrown> thrown() {
        return object instanceof Thrown thrown ? Optional.of(thrown) : Optional.empty();
    }

    /** Returns the one claim that it belongs to. */
    Optional<ClaimId> claim() {
        return claims.stream().findFirst().filter(only -> claims.size() == 1 && !only.many());
    }

    /** Whether it is not known to be the opposite. */
    boolean mayBe(boolean truth) {
        return !constant.equals(String.valueOf(!truth));
    }

    Tracked join(Tracked other) {
        if (equals(other)) {
            return this;
        }
        // Nothing can be done with null, so a variable that starts as null is what it is given later.
        if (constant.equals(NULL) != other.constant.equals(NULL)) {
            return (constant.equals(NULL) ? other : this)
                    .with(ClaimId.union(claims, other.claims))
                    .is("");
        }
        return new Tracked(
                ClaimId.union(claims, other.claims),
                exact && other.exact,
                epoch && other.epoch,
                constant.equals(other.constant) ? constant : "",
                handle.join(other.handle),
                Objects.equals(object, other.object) ? object : null);
    }
}
