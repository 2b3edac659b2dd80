package dev.fencing.baseline;

import dev.fencing.sql.tables.Declarations;
import java.util.List;

/**
 * What a run knows about the code that baseline entries name. Not having read a file is no evidence that it has
 * changed.
 */
public interface SourceView {

    /** The view of a run that knows only its findings, so that nothing can have moved. */
    SourceView NONE = new SourceView() {};

    /** Whether the run sees the sources of only one module, and no mapper or script, as javac does. */
    default boolean isOneModule() {
        return false;
    }

    /** Returns the tables of each module. */
    default List<Declarations> declarations() {
        return List.of();
    }

    /** Whether a job may exist in code that this run could not read. */
    default boolean mayLackJobs() {
        return false;
    }

    /** Whether a file may exist although this run has not read it. */
    default boolean isUnread(String path) {
        return false;
    }

    /** Whether the job of an entry is known to be no longer where it was. */
    default boolean hasLostJob(BaselineEntry entry) {
        return false;
    }

    /** Whether the write of an entry is known to be no longer where it was, provided that no finding shows it there. */
    default boolean hasLostWrite(BaselineEntry entry) {
        return false;
    }

    /** Whether the writer of an entry is gone, or calls a member into which its write may have been extracted. */
    default boolean mayPassWrite(BaselineEntry entry, String member) {
        return false;
    }
}
