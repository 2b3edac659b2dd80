package dev.fencing.java.flow.results;

/**
 * What a method does with the result of a rejected write that is passed to it.
 *
 * @param uses whether it tests the result or lets it escape
 * @param returns whether it can return normally
 */
public record ParameterSummary(boolean uses, boolean returns, RejectionSummary effect) {

    public static final ParameterSummary UNKNOWN = new ParameterSummary(true, true, RejectionSummary.NONE);
    public static final ParameterSummary NONE = new ParameterSummary(false, false, RejectionSummary.NONE);

    public ParameterSummary join(ParameterSummary other) {
        return new ParameterSummary(uses || other.uses, returns || other.returns, effect.join(other.effect));
    }
}
