package dev.fencing.baseline;

import java.util.List;
import java.util.Optional;

/**
 * What one count of an entry accepts: a statement as one job reaches it, or as other code does, or a finding that is
 * not about paths.
 *
 * @param entry the entry that would accept it
 * @param position tells its statement from copies of it
 * @param jobStart tells its job from other tasks of the same name
 */
record Occurrence(
        BaselineEntry entry, List<Object> position, int jobStart, Fingerprint finding, Optional<PathIdentity> path) {

    /** Returns a value that is the same for each path and finding that leads to this occurrence. */
    List<Object> id() {
        return List.of(entry.path(), entry.owner().job(), jobStart, entry.identity(), position);
    }
}
