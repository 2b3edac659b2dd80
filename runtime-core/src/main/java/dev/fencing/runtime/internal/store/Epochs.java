package dev.fencing.runtime.internal.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.fencing.runtime.EpochCounter;
import dev.fencing.runtime.FencingToken;
import dev.fencing.runtime.InternalAccess;
import dev.fencing.runtime.JobId;
import dev.fencing.runtime.internal.jdbc.JobSchema;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Creates and validates the tokens of one job table in one database.
 *
 * @param database identifies the database; see {@link #in}
 * @param jobs the job table
 */
public record Epochs(String database, JobSchema jobs) {

    /** H2 reports its URL without the options after a semicolon. In MySQL's URL, one may come before the host. */
    private static final Pattern OPTIONS = Pattern.compile("\\?.*");

    /**
     * Returns the instance for a job table in this connection's database. Tables with the same name in two databases,
     * such as those of two tenants, issue epochs that cannot be compared.
     */
    public static Epochs in(Connection connection, JobSchema jobs) throws SQLException {
        String url = Optional.ofNullable(connection.getMetaData().getURL()).orElse("");
        // Even without its options, a URL may contain a password, and a token shows this text to the application.
        String database = digest(OPTIONS.matcher(url).replaceFirst(""));
        boolean isQualified = jobs.name().contains(".");
        String catalogAndSchema = isQualified ? "" : " " + connection.getCatalog() + " " + connection.getSchema();
        return new Epochs(database + catalogAndSchema, jobs);
    }

    public FencingToken token(JobId job, long epoch, Optional<Ticket> ticket) {
        return InternalAccess.token(
                counterOf(job), job, epoch, ticket.map(Ticket::text).orElse(""));
    }

    /**
     * Rejects a token from another counter.
     *
     * @throws IllegalArgumentException if this job table did not issue the token
     */
    public void requireOwn(FencingToken token) {
        EpochCounter counter = token.counter();
        if (!counter.equals(counterOf(token.jobId()))) {
            String where = counter.database().equals(database)
                    ? ""
                    : place(database) + ", but through another URL or schema" + place(counter.database());
            throw new IllegalArgumentException(token + " was not claimed from job table " + jobs + where);
        }
    }

    /** Returns the catalog and schema for a message. A weak password could be guessed from the digest before them. */
    private static String place(String database) {
        int space = database.indexOf(' ');
        return space < 0 ? "" : " (" + database.substring(space + 1) + ")";
    }

    private static String digest(String url) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(url.getBytes(UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("Every Java platform has SHA-256.", e);
        }
    }

    private EpochCounter counterOf(JobId job) {
        return jobs.sharedCounter()
                .<EpochCounter>map(counter -> new EpochCounter.Shared(database, counter))
                .orElseGet(() -> new EpochCounter.PerJob(database, jobs.name(), job));
    }
}
