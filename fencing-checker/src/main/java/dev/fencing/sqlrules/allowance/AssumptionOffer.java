package dev.fencing.sqlrules.allowance;

import dev.fencing.finding.Finding;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An assumption that would settle an error.
 *
 * @param line the line at which the check has lost sight, inside the code that takes the annotation
 * @param fact what the user must verify, as a clause that follows "that"
 * @param advice the annotation and its place, with all premises that are needed there
 */
public record AssumptionOffer(String premise, String path, int line, String fact, String advice) {

    public String question() {
        return "At " + path.substring(path.lastIndexOf('/') + 1) + ":" + line + ", verify that " + fact + ".";
    }

    /** Returns the lines that follow the usual fix of a finding. */
    public static String describe(List<AssumptionOffer> offers) {
        return offers.isEmpty()
                ? ""
                : Stream.concat(
                                offers.stream().map(AssumptionOffer::question),
                                offers.stream().map(AssumptionOffer::advice))
                        .distinct()
                        .collect(Collectors.joining("\n", "\nOr assume what the check cannot see.\n", ""));
    }

    public static String message(Finding finding, List<AssumptionOffer> offers) {
        return finding.message() + (offers.isEmpty() ? "" : " The code may be correct.");
    }
}
