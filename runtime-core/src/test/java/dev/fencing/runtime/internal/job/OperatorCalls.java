package dev.fencing.runtime.internal.job;

import dev.fencing.runtime.JobId;
import dev.fencing.runtime.internal.claim.NameClaimer;
import dev.fencing.runtime.internal.store.LeaseRow;
import java.sql.SQLException;
import java.time.Instant;

/** Lets a test make the call that an operator's {@code run} hands to a job's scheduler. */
public final class OperatorCalls {

    private OperatorCalls() {}

    /** Stores an operator's request, and returns the origin of the call that takes it. */
    public static Origin request(NameClaimer names, JobId name) throws SQLException {
        LeaseRow row = names.read(name);
        names.use(connection -> names.operatorStatements().request(connection, name));
        return new Origin.Resumed(Instant.now(), Resumption.byOperator(name, row));
    }
}
