package dev.fencing.runtime;

import java.util.OptionalLong;

/**
 * A database session that holds locks for a claim that has expired.
 *
 * @param table the job table
 * @param job the job
 * @param id PostgreSQL's process id, MySQL's and MariaDB's connection id, or H2's session id; empty if it is not known
 */
public record BlockingSession(String table, JobId job, OptionalLong id) {

    /** Returns the session's id as text, or {@code unknown}. */
    public String name() {
        return id.isPresent() ? Long.toString(id.getAsLong()) : "unknown";
    }
}
