package dev.fencing.runtime.internal.fence;

import dev.fencing.runtime.FencingToken;
import dev.fencing.runtime.internal.claim.JobStore;
import dev.fencing.runtime.internal.jdbc.Dialect;
import dev.fencing.runtime.internal.jdbc.Jdbc;
import dev.fencing.runtime.internal.jdbc.OwnConnection;
import dev.fencing.runtime.internal.jdbc.RetryableFailure;
import dev.fencing.runtime.internal.renewal.KeptClaim;
import dev.fencing.runtime.internal.takeover.Takeover;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** Creates and runs the fenced transactions of one job table. */
public final class Fences {
    private final JobStore store;
    private final Takeover takeover;

    public Fences(JobStore store, Takeover takeover) {
        this.store = store;
        this.takeover = takeover;
    }

    /**
     * Returns the fence for one transaction of a claim that no keeper runs, so that only the database can refuse it.
     */
    public CommitFence newFence(FencingToken token) {
        store.epochs().requireOwn(token);
        return new CommitFence(
                new HeldClaim(store, takeover, token, Optional.empty()),
                ThreadScope.enclosing(token).stream().map(RunningJob::claim).toList());
    }

    /** Returns a job that runs within the jobs of this thread. */
    public RunningJob newJob(KeptClaim kept, Object execution) {
        return new RunningJob(
                new HeldClaim(store, takeover, kept.token(), Optional.of(kept)),
                execution,
                ThreadScope.enclosing(kept.token()));
    }

    /** Runs the work in a transaction on a connection of this pool, and commits it. */
    public static <T extends @Nullable Object, X extends Exception> T run(
            CommitFence fence, DataSource dataSource, OptionalInt isolation, TransactionBody.Work<T, X> work)
            throws SQLException, X {
        try {
            return commit(fence, dataSource, isolation, work);
        } catch (SQLException e) {
            throw RetryableFailure.of(e);
        } catch (RuntimeException e) {
            RetryableFailure.throwIfCauseOf(e);
            throw e;
        }
    }

    private static <T extends @Nullable Object, X extends Exception> T commit(
            CommitFence fence, DataSource dataSource, OptionalInt isolation, TransactionBody.Work<T, X> work)
            throws SQLException, X {
        List<T> result = new ArrayList<>(1);
        try (OwnConnection own = OwnConnection.forTransaction(dataSource)) {
            Jdbc.Cleanup restore = isolation.isPresent()
                    ? Dialect.of(own.connection()).isolate(own.connection(), isolation.getAsInt())
                    : () -> {};
            own.afterTransaction(() -> {
                fence.release();
                restore.close();
            });
            result.add(fence.<T, X>run(own.connection(), work, false));
            fence.beforeCommit();
            own.commit();
            fence.afterCommit();
        } catch (Exception failure) {
            if (!fence.resolve(failure)) {
                throw failure;
            }
        }
        return result.get(0);
    }
}
