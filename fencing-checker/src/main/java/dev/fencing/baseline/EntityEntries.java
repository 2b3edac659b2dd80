package dev.fencing.baseline;

import dev.fencing.baseline.BaselineEntry.Owner;
import dev.fencing.finding.CodeSummary;
import dev.fencing.finding.EntityOperations;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The entries for what a job does with an entity. It has one for each attribute that it changes, and one for each kind
 * of save, however many setters and calls there are. A delete counts in each place, as a statement does.
 */
public final class EntityEntries {

    private static final String CHANGE_TEXT = "dirty checking";

    private EntityEntries() {}

    /** Returns the occurrence that stands for a write in one place. */
    public static Occurrence of(Occurrence write) {
        String operation = operation(write);
        if (!write.entry().owner().isJob() || operation.isEmpty() || operation.equals(EntityOperations.DELETE)) {
            return write;
        }
        String text = switch (operation) {
            case EntityOperations.CHANGE -> write.entry().text();
            case EntityOperations.SAVE -> "save of a loaded entity";
            case EntityOperations.SAVE_NEW -> "save of a new entity";
            default -> operation + " of an entity";
        };
        return ofJob(
                        write,
                        fingerprint(write, operation),
                        text,
                        List.of(write.entry().owner().writer()))
                .replacing(write);
    }

    /** Returns the fingerprints that a write may have for a job whose part of the path is out of view. */
    public static Stream<String> possibleFingerprints(Occurrence write) {
        // Only the caller may know whether the saved object is new.
        Stream<String> operations = isSave(write)
                ? Stream.of(EntityOperations.SAVE, EntityOperations.SAVE_NEW)
                : Stream.of(operation(write)).filter(each -> !each.isEmpty());
        return operations.map(each -> fingerprint(write, each));
    }

    /** Saving a loaded entity only writes its changed attributes, so a job that may change or save it needs no more. */
    public static boolean impliesSave(BaselineEntry entry, Occurrence write) {
        return operation(write).equals(EntityOperations.SAVE)
                && entry.isOfEntity()
                && entry.table().equals(write.entry().table())
                && (entry.text().startsWith(CHANGE_TEXT)
                        || entry.fingerprint().equals(fingerprint(write, EntityOperations.SAVE_NEW)));
    }

    /**
     * Whether a change is a call of an entry's writer. A method that changes its parameter is reported itself only as
     * long as no caller is known, and a later run may find one.
     */
    public static boolean isMadeByWriterOf(BaselineEntry entry, Occurrence write) {
        return operation(write).equals(EntityOperations.CHANGE)
                && write.code().orElseThrow().callees().contains(entry.owner().writer());
    }

    private static String fingerprint(Occurrence write, String operation) {
        return EntryHashes.of(
                write.entry().table(),
                switch (operation) {
                    case EntityOperations.CHANGE ->
                        operation + " " + write.code().orElseThrow().hash();
                    case EntityOperations.SAVE -> "save loaded";
                    default -> operation;
                });
    }

    public static boolean isSave(Occurrence write) {
        return operation(write).equals(EntityOperations.SAVE)
                || operation(write).equals(EntityOperations.SAVE_NEW);
    }

    public static String operation(Occurrence write) {
        return write.code().map(CodeSummary::operation).orElse("");
    }

    /** Returns the occurrence of a write whose entry is for all places in its job. */
    public static Occurrence ofJob(Occurrence write, String fingerprint, String text, List<String> methods) {
        BaselineEntry entry = write.entry();
        Owner owner = new Owner(entry.owner().job(), entry.owner().evidence(), "", entry.path(), methods);
        return new Occurrence(
                new BaselineEntry(
                        entry.path(), entry.rule(), fingerprint, 1, text, entry.version(), entry.table(), owner),
                Occurrence.Position.NONE,
                write.job(),
                write.finding(),
                write.start(),
                write.path(),
                Optional.empty());
    }
}
