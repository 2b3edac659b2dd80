package dev.fencing.runtime.internal.claim;

import dev.fencing.runtime.FencingListener;
import dev.fencing.runtime.internal.jdbc.Dialect;
import dev.fencing.runtime.internal.jdbc.JobSchema;
import dev.fencing.runtime.internal.store.Epochs;
import dev.fencing.runtime.internal.store.JobStatements;
import javax.sql.DataSource;

/** The settings that all services of one job table share: where it is, its SQL, and who is told of its events. */
public record JobStore(
        DataSource dataSource, Dialect dialect, Epochs epochs, JobStatements statements, FencingListener listener) {

    public JobSchema jobs() {
        return epochs.jobs();
    }

    /** Returns a copy that sends other statements, such as those that name the table with its schema. */
    public JobStore with(JobStatements others) {
        return new JobStore(dataSource, dialect, epochs, others, listener);
    }
}
