package dev.fencing.java.flow.results;

import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the caller of a method observes when a write in it is rejected.
 *
 * @param result the returned value, if it reveals the rejection
 * @param hides whether the method notices the rejection and returns as usual
 * @param thrown the simple names of the exceptions that report the rejection
 */
public record RejectionSummary(Optional<RejectionFact> result, boolean hides, Set<String> thrown) {

    public static final RejectionSummary NONE = new RejectionSummary(Optional.empty(), false, Set.of());

    public static RejectionSummary returning(RejectionFact result) {
        return new RejectionSummary(Optional.of(result), false, Set.of());
    }

    public static RejectionSummary throwing(Set<String> thrown) {
        return new RejectionSummary(Optional.empty(), false, Set.copyOf(thrown));
    }

    public RejectionSummary join(RejectionSummary other) {
        return new RejectionSummary(
                Stream.concat(result.stream(), other.result.stream()).reduce(RejectionFact::join),
                hides || other.hides,
                Stream.concat(thrown.stream(), other.thrown.stream()).collect(Collectors.toUnmodifiableSet()));
    }
}
