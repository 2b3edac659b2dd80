package dev.fencing.testing;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The writes that worker A has made under the epoch predicate after it had lost its job. Such a write is harmless if B
 * replaces it. One that stays must have an older epoch than B's.
 */
final class LateWrites {

    /** {@code epochs} has each column that may be the row's epoch, and {@code jobOfB} the values of B's job. */
    record Unreplaced(
            Table table, Map<String, String> epochs, boolean lacksEpochOfA, Set<String> jobOfB, Story story) {}

    final Set<Table> tables = new HashSet<>();
    final List<Change> changesOfB = new ArrayList<>();
    final List<Unreplaced> unreplaced = new ArrayList<>();

    /** Runs last, because only the replays in which B writes first show a constant. */
    void requireOlderEpochs() {
        for (Unreplaced late : unreplaced) {
            long constants = late.epochs.entrySet().stream()
                    .filter(each -> isConstant(late.table, each))
                    .count();
            boolean isOfB = constants > 0 || late.epochs.values().stream().anyMatch(late.jobOfB::contains);
            // Either B stores the same in every candidate column, or A has stored one of B's values and not its epoch.
            if (constants == late.epochs.size() || (late.lacksEpochOfA && isOfB)) {
                throw new AssertionError("Worker A changed " + late.table.name()
                        + " after it had lost its job, and B did not replace that. A stored no older epoch than B's."
                        + " Store the epoch that the claim returned, and do not read it again." + late.story);
            }
        }
    }

    private boolean isConstant(Table table, Map.Entry<String, String> cell) {
        var ofTable = changesOfB.stream().filter(each -> each.table().equals(table));
        var values = ofTable.flatMap(each -> each.after().stream()).map(row -> row.get(cell.getKey()));
        return values.distinct().toList().equals(List.of(cell.getValue()));
    }
}
