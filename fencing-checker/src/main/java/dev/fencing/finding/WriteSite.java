package dev.fencing.finding;

import java.util.Optional;

/**
 * A write to a declared table, as listed in the report.
 *
 * @param table the table as declared
 * @param kind the statement kind: {@code UPDATE}, {@code DELETE}, {@code TRUNCATE}, …
 * @param path the file
 * @param start the offset in the file, in UTF-16 units from 0
 * @param note the allowance's reason if the write is allowed, the rule's id if it is a violation, otherwise empty
 * @param indirection the foreign keys and triggers through which it reaches the table
 * @param passesGuards whether it sets the epoch, or a non-job writer makes it
 * @param cover what the paths to it have shown
 * @param effect what it does to existing rows
 */
public record WriteSite(
        String table,
        String kind,
        String path,
        int start,
        Status status,
        String note,
        Optional<Indirection> indirection,
        boolean passesGuards,
        Cover cover,
        Effect effect) {

    private static final String ASSUMED = "Assumed: ";
    private static final String NON_JOB = "Not a job: ";

    /** Creates a write whose paths have not been followed. */
    public WriteSite(
            String table,
            String kind,
            String path,
            int start,
            Status status,
            String note,
            Optional<Indirection> indirection,
            boolean passesGuards) {
        this(table, kind, path, start, status, note, indirection, passesGuards, Cover.UNKNOWN, Effect.OTHER);
    }

    /** Creates a write of which it is not known that guards accept it. */
    public WriteSite(
            String table,
            String kind,
            String path,
            int start,
            Status status,
            String note,
            Optional<Indirection> indirection) {
        this(table, kind, path, start, status, note, indirection, false);
    }

    /** Returns a copy with this value of {@link #passesGuards}. */
    public WriteSite passing(boolean passes) {
        return new WriteSite(table, kind, path, start, status, note, indirection, passes, cover, effect);
    }

    /** Creates a write whose statement names the table. */
    public WriteSite(String table, String kind, String path, int start, Status status, String note) {
        this(table, kind, path, start, status, note, Optional.empty());
    }

    /** Returns a copy with the status {@link Status#ALLOWED}, and with {@code reason} as its note. */
    public WriteSite allowed(String reason) {
        return new WriteSite(
                table, kind, path, start, Status.ALLOWED, reason, indirection, passesGuards, cover, effect);
    }

    /** Returns a copy that is exempt, because this later migration starts the protection. */
    public WriteSite old(String migration) {
        return new WriteSite(table, kind, path, start, Status.OLD, "Protection starts with " + migration, indirection);
    }

    /** Returns a copy that a non-job writer with this reason allows. */
    public WriteSite ofNonJobWriter(String reason) {
        return allowed(NON_JOB + reason).coveredBy(Cover.NON_JOB_WRITER);
    }

    /** Whether a non-job writer allows this write. */
    public boolean isOfNonJobWriter() {
        return cover == Cover.NON_JOB_WRITER;
    }

    /** Returns a copy whose proof depends on an assumption with this reason. */
    public WriteSite assumed(String reason) {
        return new WriteSite(
                table, kind, path, start, status, ASSUMED + reason, indirection, passesGuards, cover, effect);
    }

    /**
     * Whether it has the status {@link Status#FENCED} only because of a {@code @FencingAssumption}, whose reason is in
     * the note.
     */
    public boolean isAssumed() {
        return status == Status.FENCED && !note.isEmpty();
    }

    /** Returns a copy with this value of {@link #cover}. */
    public WriteSite coveredBy(Cover other) {
        return new WriteSite(table, kind, path, start, status, note, indirection, passesGuards, other, effect);
    }

    /** Returns a copy with this value of {@link #effect}. */
    public WriteSite having(Effect other) {
        return new WriteSite(table, kind, path, start, status, note, indirection, passesGuards, cover, other);
    }

    /** What a write does to existing rows, which decides the guard that it meets. */
    public enum Effect {
        UPDATE,
        /** An update whose columns a library chooses. It may write back the epoch that it has read. */
        GENERATED_UPDATE,
        DELETE,
        TRUNCATE,
        /** Any other DDL, which fires no trigger. */
        DDL,
        /** It inserts, may insert, or is not known. */
        OTHER
    }

    /** Why the paths to a write are accepted. */
    public enum Cover {
        UNKNOWN,
        /** Each runs in a job of the runtime, which presents its epoch to the guards. */
        JOB,
        /** The application's own transaction checks its claim, which the guards do not see. */
        CLAIM_CHECK,
        NON_JOB_WRITER,
        /** There is no path. */
        UNCALLED
    }

    /** The status of a write. */
    public enum Status {
        FENCED,
        ALLOWED,
        VIOLATING,
        /** In a migration that ran before the table was protected. */
        OLD
    }
}
