package dev.fencing.rule;

import dev.fencing.sql.StatementDigest;
import java.util.List;

/**
 * The evidence for a finding about several statements of a claim table. This type is internal.
 *
 * @param steps a shortest order that shows the fault
 * @param partners each other statement with which the reported one has that fault
 */
public record Interleaving(List<Step> steps, List<StatementDigest> partners) {

    /** What happens, and where. The line is 0 if it is unknown. */
    public record Step(String what, String path, int line) {}
}
