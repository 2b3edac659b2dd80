package dev.fencing.baseline;

import dev.fencing.rule.CallPaths;
import java.util.List;
import java.util.Optional;

/**
 * What one count of an entry accepts: a statement as one job reaches it, or as other code does, or a finding that is
 * not about paths.
 *
 * @param entry the entry that would accept it
 * @param position tells its statement from copies of it
 */
record Occurrence(
        BaselineEntry entry,
        List<Object> position,
        CallPaths.Job job,
        Fingerprint finding,
        Optional<PathIdentity> path) {

    /** Returns a value that is the same for each path and finding that leads to this occurrence. */
    List<Object> id() {
        return List.of(entry.path(), entry.owner().job(), job.start(), entry.identity(), position);
    }
}
