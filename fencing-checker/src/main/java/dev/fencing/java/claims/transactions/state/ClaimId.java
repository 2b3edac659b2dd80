package dev.fencing.java.claims.transactions.state;

import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Tells claims apart by the place at which the code last obtained one.
 *
 * @param many whether it stands for a whole batch, which no single check covers
 */
public record ClaimId(int origin, boolean many) {

    /** Any claim that can no longer be named, such as that of a loop's previous iteration. */
    public static final ClaimId EARLIER = new ClaimId(-1, true);

    /** The lock by which {@code DetachedCode} notices that code may have ended its caller's transaction. */
    public static final ClaimId OF_CALLER = new ClaimId(-2, false);

    /** The lock that {@code LockProofs} follows. */
    public static final ClaimId LOCK = new ClaimId(-3, false);

    /**
     * The jobs that a query has seen. A check is trusted to be that of such a job, but a claim may have won another.
     */
    public static final ClaimId CANDIDATES = new ClaimId(-4, false);

    /** Stands for all rows that share one ticket; see {@code ClaimKeys}. */
    public static ClaimId ofBatch(int number) {
        return new ClaimId(-5 - number, false);
    }

    /** Returns some claims as they are called once their place has given a new one. */
    static Set<ClaimId> retire(Set<ClaimId> claims, ClaimId renewed) {
        return claims.contains(renewed)
                ? claims.stream()
                        .map(each -> each.equals(renewed) ? EARLIER : each)
                        .collect(Collectors.toSet())
                : claims;
    }

    public static <T> Set<T> union(Set<T> one, Set<T> other) {
        return other.isEmpty() || one.containsAll(other)
                ? one
                : Stream.concat(one.stream(), other.stream()).collect(Collectors.toSet());
    }

    public static <T> Set<T> without(Set<T> all, Set<T> removed) {
        return all.stream().filter(each -> !removed.contains(each)).collect(Collectors.toSet());
    }
}
