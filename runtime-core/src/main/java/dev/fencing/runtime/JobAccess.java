package dev.fencing.runtime;

import dev.fencing.runtime.internal.claim.JobStore;
import dev.fencing.runtime.internal.claim.NameClaimer;
import dev.fencing.runtime.internal.fence.RunningJob;
import dev.fencing.runtime.internal.fence.TransactionBody;
import dev.fencing.runtime.internal.jdbc.JobSchema;
import dev.fencing.runtime.internal.job.JobRunner;
import dev.fencing.runtime.internal.job.JobSpec;
import dev.fencing.runtime.internal.renewal.Renewals;
import dev.fencing.runtime.internal.rows.TargetRows;
import javax.sql.DataSource;

/** Lets the Spring integration and the commands reach the internal parts of the public types. Not part of the API. */
public final class JobAccess {

    private JobAccess() {}

    public static JobRunner<Execution> runner(NamedLeases leases) {
        return leases.keeper().jobs();
    }

    public static JobRunner<Execution> runner(LeaseKeeper keeper) {
        return keeper.jobs();
    }

    public static JobSpec spec(NamedLeases leases) {
        return leases.spec();
    }

    public static Renewals renewals(LeaseKeeper keeper) {
        return keeper.renewals();
    }

    public static JobSchema schema(JobTable table) {
        return table.schema();
    }

    public static NameClaimer names(LeaseKeeper keeper) {
        return keeper.names();
    }

    public static JobStore store(Arbiter arbiter) {
        return arbiter.store();
    }

    public static RunningJob newRunningJob(Execution execution) {
        return execution.newRunningJob();
    }

    public static FencedTransaction transaction(TransactionBody body) {
        return new FencedTransaction(body);
    }

    public static DataSource pool(FencingDataSource wrapper) {
        return wrapper.pool();
    }

    public static TargetRows target(FencedRows rows) {
        return rows.target();
    }

    public static FencedRead stampingRead(String columns, FencedRows rows) {
        return FencedRead.stamping(columns, rows);
    }
}
