package dev.fencing.rule;

import java.util.Optional;

/**
 * A write to a declared table, as listed in the report.
 *
 * @param table the table as declared
 * @param kind the statement kind: {@code UPDATE}, {@code DELETE}, {@code TRUNCATE}, …
 * @param path the file
 * @param start the offset in the file, in UTF-16 units from 0
 * @param note the allowance's reason if the write is allowed, the rule's id if it is a violation, otherwise empty
 * @param indirection the foreign keys and triggers through which it reaches the table, for internal use
 */
public record WriteSite(
        String table,
        String kind,
        String path,
        int start,
        Status status,
        String note,
        Optional<Indirection> indirection) {

    /** Creates a write whose statement names the table. */
    public WriteSite(String table, String kind, String path, int start, Status status, String note) {
        this(table, kind, path, start, status, note, Optional.empty());
    }

    /** Returns a copy with the status {@link Status#ALLOWED}, and with {@code reason} as its note. */
    public WriteSite allowed(String reason) {
        return new WriteSite(table, kind, path, start, Status.ALLOWED, reason, indirection);
    }

    /** Returns a copy that is exempt, because this later migration starts the protection. For internal use. */
    public WriteSite old(String migration) {
        return new WriteSite(table, kind, path, start, Status.OLD, "Protection starts with " + migration, indirection);
    }

    /** Returns a copy that a non-job writer with this reason allows. For internal use. */
    public WriteSite ofNonJobWriter(String reason) {
        return allowed("Not a job: " + reason);
    }

    /** The status of a write. */
    public enum Status {
        FENCED,
        ALLOWED,
        VIOLATING,
        /** In a migration that ran before the table was protected. For internal use: no public check returns it. */
        OLD
    }
}
