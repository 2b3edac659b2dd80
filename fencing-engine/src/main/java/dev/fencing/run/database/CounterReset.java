package dev.fencing.run.database;

import dev.fencing.runtime.JobAccess;
import dev.fencing.runtime.JobTable;
import dev.fencing.runtime.internal.jdbc.Dialect;
import dev.fencing.runtime.internal.jdbc.Failures;
import dev.fencing.runtime.internal.jdbc.Jdbc;
import dev.fencing.runtime.internal.jdbc.JobSchema;
import dev.fencing.runtime.internal.jdbc.OwnWork;
import dev.fencing.runtime.internal.store.Claims;
import java.sql.SQLException;
import java.util.Optional;

/**
 * Moves a shared counter that a job table may use without saying so. A counter that stayed behind the reset jobs would
 * block their claims, while one that is moved for nothing does no harm.
 */
record CounterReset(LiveDatabase database, String counter) {

    static final String USUAL_COUNTER = "job_epoch";

    /** Returns the counter's value, 0 if this user may not read it, or empty if there is no such counter. */
    Optional<Long> value() throws SQLException {
        return OwnWork.inOwnStatement(database, connection -> {
            String query = "SELECT " + Dialect.of(connection).counterColumn() + " FROM " + counter;
            try {
                return Jdbc.numbers(connection, query).stream().findFirst();
            } catch (SQLException e) {
                if (Failures.isDenied(e)) {
                    return Optional.of(0L);
                } else if (String.valueOf(e.getSQLState()).startsWith("42")) {
                    return Optional.empty();
                }
                throw e;
            }
        });
    }

    /** Moves the counter to at least this epoch, and returns its value. The claims of the job table wait meanwhile. */
    long moveTo(long epoch, JobTable jobs) throws SQLException {
        JobSchema schema = JobAccess.schema(
                JobTable.newBuilder(jobs.name()).sharedCounter(counter).build());
        return OwnWork.inOwnTransaction(
                database, connection -> Claims.of(Dialect.of(connection)).moveSharedCounter(connection, schema, epoch));
    }
}
