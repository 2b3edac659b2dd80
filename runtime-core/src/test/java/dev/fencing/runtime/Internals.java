package dev.fencing.runtime;

import dev.fencing.runtime.internal.claim.ClaimState;
import dev.fencing.runtime.internal.fence.Fences;
import dev.fencing.runtime.internal.job.JobSpec;
import dev.fencing.runtime.internal.job.OperatorCalls;
import dev.fencing.runtime.internal.job.Origin;
import dev.fencing.runtime.internal.store.JobStatements;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.OptionalInt;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** Drives the runtime's core in ways that its API leaves to a keeper or to Spring. */
final class Internals {

    private Internals() {}

    /** Runs a fenced transaction without a keeper. Nothing renews the lease, and only the database can refuse it. */
    @CanIgnoreReturnValue
    static <T extends @Nullable Object, X extends Exception> T inTransaction(
            Arbiter arbiter, DataSource pool, FencingToken token, FencedTransaction.Work<T, X> work)
            throws SQLException, X {
        Fences fences = new Fences(arbiter.store(), arbiter.takeover());
        return Fences.<T, X>run(fences.newFence(token), pool, OptionalInt.empty(), FencedTransaction.asBody(work));
    }

    /** Sends what {@link Execution#complete(Connection)} does. */
    static Acknowledgement complete(Arbiter arbiter, Connection connection, FencingToken token) throws SQLException {
        return arbiter.acknowledger().send(connection, JobStatements.COMPLETE, token);
    }

    /** Sends what {@link Execution#release(Connection)} does. */
    static Acknowledgement release(Arbiter arbiter, Connection connection, FencingToken token) throws SQLException {
        return arbiter.acknowledger().send(connection, JobStatements.RELEASE, token);
    }

    /** Returns the time left on the lease, including renewals. */
    static Duration remaining(Execution execution) {
        return ClaimState.of(execution.token()).expiry().remaining();
    }

    /** Returns leases whose calls behave as those of a job with {@code ifTaken = WAIT}. */
    static NamedLeases waiting(NamedLeases leases, Duration limit) {
        return ifHeld(leases, JobSpec.Mode.WAIT, limit);
    }

    /** Returns leases whose calls behave as those of a job with {@code ifTaken = STAND_BY}. */
    static NamedLeases standingBy(NamedLeases leases, Duration limit) {
        return ifHeld(leases, JobSpec.Mode.REPEAT_FAILED, limit);
    }

    /** Returns leases whose runs the listeners receive under this job's name. */
    static NamedLeases declared(NamedLeases leases, String job) {
        return new NamedLeases(
                leases.keeper(), leases.spec().declaredAs(job, leases.spec().owner()));
    }

    static boolean isDone(NamedLeases leases, String name) throws SQLException {
        return leases.keeper().jobs().isDone(JobId.of(name));
    }

    /** Runs a task on this thread as the endpoint's action {@code run} does on a scheduler. */
    static boolean runNow(NamedLeases leases, String name, String worker, Duration lease, NamedLeases.Task task)
            throws Exception {
        Origin origin = OperatorCalls.request(leases.keeper().names(), JobId.of(name));
        return leases.keeper().jobs().run(leases.spec().by(worker, lease), name, origin, task::run);
    }

    private static NamedLeases ifHeld(NamedLeases leases, JobSpec.Mode mode, Duration limit) {
        return new NamedLeases(leases.keeper(), leases.spec().with(new JobSpec.IfHeld(mode, limit)));
    }
}
