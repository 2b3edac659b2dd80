package dev.fencing.code.results;

import java.util.Optional;

/**
 * What is known about a value if the write was rejected. A future, optional, array or collection has the fact of its
 * contents.
 *
 * @param constant a literal, the name of an enum constant or one of the markers below; empty if unknown
 */
public record Fact(Dependence dependence, String constant) {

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
    public static final Fact UNRELATED = new Fact(Dependence.NONE, "");

    public static final Fact ZERO_ROWS = new Fact(Dependence.DATA, "0");
    public static final Fact FALSE = new Fact(Dependence.DATA, "false");
    public static final Fact REJECTED_OUTCOME = new Fact(Dependence.DATA, OUTCOME);
    public static final Fact OPAQUE = new Fact(Dependence.DATA, "");
    public static final Fact NULL = new Fact(Dependence.DATA, "null");

    /** An empty list, optional or result set, as {@code RETURNING} gives. */
    public static final Fact NO_ROWS = new Fact(Dependence.DATA, "<no rows>");

    /** What {@code Statement.execute} returns, which is the same for an applied and a rejected write. */
    public static final Fact EXECUTED = UNRELATED.with("<executed>");

    /** A {@code Mono<Void>} or similar, which reports the rejection as a failure to whoever uses it. */
    public static final Fact COMPLETION = new Fact(Dependence.DATA, "<completion>");

    /** A failed future or publisher. It becomes a {@link #COMPLETION} where the result selects it. */
    static final Fact FAILURE = UNRELATED.with(COMPLETION.constant());

    /** A total that includes the counts of other writes, and so is only known to be less than expected. */
    static final Fact SUM = new Fact(Dependence.DATA, "<sum>");

    /** Whether any of several writes was applied, which says nothing about the rejected one. */
    static final Fact ANY_APPLIED = UNRELATED.with("<any>");

    /** Returns the fact for code that may wrap the value, after which it need no longer be empty or null. */
    Fact opaque() {
        return constant.equals(NO_ROWS.constant) || equals(NULL) ? with("") : this;
    }

    Fact summed() {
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

    Fact with(String value) {
        return new Fact(dependence, value);
    }

    Fact with(boolean value) {
        return with(String.valueOf(value));
    }

    Fact atLeast(Dependence other) {
        return other.compareTo(dependence) > 0 ? new Fact(other, constant) : this;
    }

    Fact join(Fact other) {
        if (!equals(other) && summed().equals(SUM) && other.summed().equals(SUM)) {
            return SUM;
        }
        return atLeast(other.dependence).with(constant.equals(other.constant) ? constant : "");
    }

    /** Returns the fact of a container that holds both values. */
    Fact combine(Fact other) {
        if (dependence == other.dependence) {
            return isResult() ? join(other) : with("");
        }
        return dependence.compareTo(other.dependence) > 0 ? this : other;
    }
}
