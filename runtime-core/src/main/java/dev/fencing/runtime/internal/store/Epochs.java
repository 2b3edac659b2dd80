package dev.fencing.runtime.internal.store;

import dev.fencing.runtime.EpochCounter;
import dev.fencing.runtime.FencingToken;
import dev.fencing.runtime.InternalAccess;
import dev.fencing.runtime.JobId;
import dev.fencing.runtime.internal.jdbc.JobSchema;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Creates and validates the tokens of one job table in one database.
 *
 * @param database identifies the database; see {@link #in}
 * @param jobs the job table
 */
public record Epochs(String database, JobSchema jobs) {

    private static final Pattern OPTIONS = Pattern.compile("[?;].*");

    /**
     * Returns the instance for a job table in this connection's database. Tables with the same name in two databases,
     * such as those of two tenants, issue epochs that cannot be compared.
     */
    public static Epochs in(Connection connection, JobSchema jobs) throws SQLException {
        String url = Optional.ofNullable(connection.getMetaData().getURL()).orElse("");
        String database = OPTIONS.matcher(url).replaceFirst("");
        boolean isQualified = jobs.name().contains(".");
        String catalogAndSchema = isQualified ? "" : " " + connection.getCatalog() + " " + connection.getSchema();
        return new Epochs(database + catalogAndSchema, jobs);
    }

    public FencingToken token(JobId job, long epoch) {
        return InternalAccess.token(counterOf(job), job, epoch);
    }

    /**
     * Rejects a token from another counter.
     *
     * @throws IllegalArgumentException if this job table did not issue the token
     */
    public void requireOwn(FencingToken token) {
        EpochCounter counter = token.counter();
        if (!counter.equals(counterOf(token.jobId()))) {
            String otherDatabase = counter.database().equals(database) ? "" : " in " + counter.database();
            throw new IllegalArgumentException(token + otherDatabase + " was not claimed from job table " + jobs
                    + (otherDatabase.isEmpty() ? "" : " in " + database));
        }
    }

    private EpochCounter counterOf(JobId job) {
        return jobs.sharedCounter()
                .<EpochCounter>map(counter -> new EpochCounter.Shared(database, counter))
                .orElseGet(() -> new EpochCounter.PerJob(database, jobs.name(), job));
    }
}
