package dev.fencing.report;

import java.util.List;
import java.util.Optional;

/**
 * What a report says about guards that are intact. None of it is a finding.
 *
 * @param observed the tables whose guards observe, and so refuse nothing yet
 * @param lines each table's mode and records, if a live database was read
 */
public record GuardStatus(List<String> observed, List<String> lines) {

    private static final int MAX_LISTED = 20;

    public GuardStatus {
        observed = List.copyOf(observed);
        lines = List.copyOf(lines);
    }

    /** Returns the sentence that names the observed tables, if there are any. */
    Optional<String> summary() {
        return observed.isEmpty()
                ? Optional.empty()
                : Optional.of("Guards are not yet enforced on " + CountPhrases.list(observed, MAX_LISTED) + ".");
    }
}
