package dev.fencing.finding;

/**
 * A method in which a path to the write of a table begins, as listed in the report.
 *
 * @param table the table as declared
 * @param name the method, such as {@code Repricing.run}
 * @param kind what calls it, such as "scheduled job"
 * @param path the file
 * @param start the offset of the method in the file, in UTF-16 units from 0
 * @param isRequest whether it serves a web request
 */
public record ReportedEntryPoint(
        String table, String name, String kind, Status status, String path, int start, boolean isRequest) {

    /** The result for the paths that begin at an entry point, worst first. */
    public enum Status {
        UNFENCED,
        UNKNOWN,
        ALLOWED,
        NOT_A_JOB,
        FENCED
    }
}
