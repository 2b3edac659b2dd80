package dev.fencing.runtime.internal.events;

/** Sentences with which messages refer to the manual. Each begins with a space. */
public final class ManualLinks {

    /** Ends each message that suggests a new name, because the old and the new name do not fence each other. */
    public static final String RENAMING = " To rename a deployed job, see docs/scheduled-jobs.md in Fencing's manual.";

    private ManualLinks() {}
}
