package dev.fencing.rule;

/**
 * A write to a declared table, as listed in the report.
 *
 * @param table the table as declared
 * @param kind the statement kind: {@code UPDATE}, {@code DELETE}, {@code TRUNCATE}, …
 * @param path the file
 * @param start the offset in the file, in UTF-16 units from 0
 * @param note the allowance's reason if the write is allowed, the rule's id if it is a violation, otherwise empty
 */
public record WriteSite(String table, String kind, String path, int start, Status status, String note) {

    /** Returns a copy with the status {@link Status#ALLOWED}, and with {@code reason} as its note. */
    public WriteSite allowed(String reason) {
        return new WriteSite(table, kind, path, start, Status.ALLOWED, reason);
    }

    /** The status of a write. */
    public enum Status {
        FENCED,
        ALLOWED,
        VIOLATING
    }
}
