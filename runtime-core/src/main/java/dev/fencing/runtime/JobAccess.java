package dev.fencing.runtime;

import dev.fencing.runtime.internal.jdbc.JobSchema;
import dev.fencing.runtime.internal.job.JobRunner;
import dev.fencing.runtime.internal.job.JobSpec;
import dev.fencing.runtime.internal.renewal.Renewals;
import dev.fencing.runtime.internal.store.NameRows;

/** Lets the Spring integration and the commands reach the job core behind {@link NamedLeases}. Not part of the API. */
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

    public static NameRows rows(LeaseKeeper keeper) {
        return keeper.names().rows();
    }
}
