package dev.fencing.finding;

import java.util.List;

/**
 * What a finding asks the user to do. No verdict may read it.
 *
 * @param edits the edits that produce the corrected statement; empty if there is none, or if the statement does not
 *     appear verbatim in the file
 */
public record Repair(Fix fix, FixKind kind, List<Edit> edits) {

    public Repair {
        edits = List.copyOf(edits);
    }
}
