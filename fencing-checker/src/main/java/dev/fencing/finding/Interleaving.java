package dev.fencing.finding;

import dev.fencing.sql.syntax.StatementDigest;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The evidence for a finding about several statements of a claim table.
 *
 * @param steps a shortest order that shows the fault
 * @param partners each other statement with which the reported one has that fault
 */
public record Interleaving(List<Step> steps, List<StatementDigest> partners) {

    /** What happens, and where. The line is 0 if it is unknown. */
    public record Step(String what, String path, int line) {}

    /** Returns the steps in one line. */
    public String describe() {
        return steps.stream()
                .map(step -> step.what()
                        + (step.line() == 0
                                ? ""
                                : " (" + step.path().substring(step.path().lastIndexOf('/') + 1) + ":" + step.line()
                                        + ")"))
                .collect(Collectors.joining(" -> "));
    }
}
