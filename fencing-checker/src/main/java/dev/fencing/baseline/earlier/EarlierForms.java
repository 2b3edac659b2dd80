package dev.fencing.baseline.earlier;

import dev.fencing.baseline.EntityEntries;
import dev.fencing.baseline.EntryHashes;
import dev.fencing.baseline.Occurrence;
import dev.fencing.finding.EntityOperations;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Lists the occurrences that stood for one of today's in earlier releases. */
public final class EarlierForms {

    private EarlierForms() {}

    /** Returns them, the oldest first. */
    public static Stream<Occurrence> of(Occurrence occurrence) {
        return Stream.concat(occurrence.earlier().stream(), coarse(occurrence).stream());
    }

    /**
     * Returns the occurrence of 0.8.0, which had one for a job's changes and saves of an entity, and one for its
     * deletes.
     */
    public static Optional<Occurrence> coarse(Occurrence write) {
        if (!write.entry().owner().isJob()) {
            return Optional.empty();
        }
        return coarseOperation(write)
                .map(operation -> EntityEntries.ofJob(
                        write,
                        EntryHashes.of(write.entry().table(), operation),
                        operation + " of an entity",
                        List.of()));
    }

    /** Returns the fingerprint of that occurrence, also for a write whose job is out of view. */
    public static Optional<String> coarseFingerprint(Occurrence write) {
        return coarseOperation(write)
                .map(operation -> EntryHashes.of(write.entry().table(), operation));
    }

    private static Optional<String> coarseOperation(Occurrence write) {
        String operation = EntityEntries.operation(write);
        return EntityEntries.isSave(write) || operation.equals(EntityOperations.CHANGE)
                ? Optional.of(EntityOperations.SAVE)
                : Optional.of(operation).filter(EntityOperations.DELETE::equals);
    }
}
