package dev.fencing.rule.allowance;

import dev.fencing.rule.Finding;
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
public record Offer(String premise, String path, int line, String fact, String advice) {

    public String question() {
        return "At " + path.substring(path.lastIndexOf('/') + 1) + ":" + line + ", verify that " + fact + ".";
    }

    /** Returns the lines that follow the usual fix of a finding. */
    public static String describe(List<Offer> offers) {
        return offers.isEmpty()
                ? ""
                : Stream.concat(
                                offers.stream().map(Offer::question),
                                offers.stream().map(Offer::advice))
                        .distinct()
                        .collect(Collectors.joining("\n", "\nOr assume what the check cannot see.\n", ""));
    }

    public static String message(Finding finding, List<Offer> offers) {
        return finding.message() + (offers.isEmpty() ? "" : " The code may be correct.");
    }
}
