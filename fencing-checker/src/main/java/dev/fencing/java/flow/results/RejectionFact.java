package dev.fencing.java.flow.results;

import java.util.Optional;

/**
 * What is known about a value if the write was rejected. A future, optional, array or collection has the fact of its
 * contents.
 *
 * @param constant a literal, the name of an enum constant or one of the markers below; empty if unknown
 */
public record RejectionFact(Dependence dependence, String constant) {

    /** How a value depends on the result of the write, in lattice order. */
    public enum Dependence {
        NONE,
        /** Assigned in a branch that the result selects. */
        CONTROL,
        /** Computed from the result. */
        DATA
    }

    static final String POSITIVE = "<positive>";
    static final String OUTCOME = "<outcome>";
    static final String EXCEPTION = "<exception>";
    public static final RejectionFact UNRELATED = new RejectionFact(Dependence.NONE, "");

    public static final RejectionFact ZERO_ROWS = new RejectionFact(Dependence.DATA, "0");
    public static final RejectionFact FALSE = new RejectionFact(Dependence.DATA, "false");
    public static final RejectionFact REJECTED_OUTCOME = new RejectionFact(Dependence.DATA, OUTCOME);
    public static final RejectionFact OPAQUE = new RejectionFact(Dependence.DATA, "");
    public static final RejectionFact NULL = new RejectionFact(Dependence.DATA, "null");

    /** An empty list, optional or result set, as {@code RETURNING} gives. */
    public static final RejectionFact NO_ROWS = new RejectionFact(Dependence.DATA, "<no rows>");

    /** What {@code Statement.execute} returns, which is the same for an applied and a rejected write. */
    public static final RejectionFact EXECUTED = UNRELATED.with("<executed>");

    /** A {@code Mono<Void>} or similar, which reports the rejection as a failure to whoever uses it. */
    public static final RejectionFact COMPLETION = new RejectionFact(Dependence.DATA, "<completion>");

    /** A failed future or publisher. It becomes a {@link #COMPLETION} where the result selects it. */
    static final RejectionFact FAILURE = UNRELATED.with(COMPLETION.constant());

    /** A total that includes the counts of other writes, and so is only known to be less than expected. */
    static final RejectionFact SUM = new RejectionFact(Dependence.DATA, "<sum>");

    /** Whether any of several writes was applied, which says nothing about the rejected one. */
    static final RejectionFact ANY_APPLIED = UNRELATED.with("<any>");

    /** Returns the fact for code that may wrap the value, after which it need no longer be empty or null. */
    RejectionFact opaque() {
        return constant.equals(NO_ROWS.constant) || equals(NULL) ? with("") : this;
    }

    RejectionFact summed() {
        return equals(ZERO_ROWS) || equals(SUM) ? SUM : with("");
    }

    boolean carriesResult() {
        return isResult() || equals(ANY_APPLIED);
    }

    boolean isResult() {
        return dependence == Dependence.DATA;
    }

    /** Whether the rejection shows in the value itself, so that null checks and container sizes reveal nothing. */
    boolean isCount() {
        return equals(ZERO_ROWS) || equals(FALSE) || equals(REJECTED_OUTCOME);
    }

    Optional<Boolean> truth() {
        return constant.equals("true") || constant.equals("false")
                ? Optional.of(constant.equals("true"))
                : Optional.empty();
    }

    RejectionFact with(String value) {
        return new RejectionFact(dependence, value);
    }

    RejectionFact with(boolean value) {
        return with(String.valueOf(value));
    }

    RejectionFact atLeast(Dependence other) {
        return other.compareTo(dependence) > 0 ? new RejectionFact(other, constant) : this;
    }

    RejectionFact join(RejectionFact other) {
        if (!equals(other) && summed().equals(SUM) && other.summed().equals(SUM)) {
            return SUM;
        }
        return atLeast(other.dependence).with(constant.equals(other.constant) ? constant : "");
    }

    /** Returns the fact of a container that holds both values. */
    RejectionFact combine(RejectionFact other) {
        if (dependence == other.dependence) {
            return isResult() ? join(other) : with("");
        }
        return dependence.compareTo(other.dependence) > 0 ? this : other;
    }
}
