package dev.fencing.runtime.internal.fence;

import dev.fencing.runtime.FencingToken;
import dev.fencing.runtime.internal.renewal.KeptClaim;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.Stream;

/** An execution whose commits a {@code FencingDataSource} fences, on its own thread and those that it is carried to. */
public final class RunningJob {
    private final HeldClaim claim;
    private final KeptClaim kept;
    private final Object execution;
    private final List<HeldClaim> enclosing;
    private final List<RunningJob> withEnclosing;
    private final JobSessions sessions = new JobSessions();
    private volatile boolean hasEnded;

    /** The isolation level of a connection whose borrower has not chosen one. Asking for it takes a round trip. */
    private volatile OptionalInt poolIsolation = OptionalInt.empty();

    /** What was known before this time, by {@link System#nanoTime}, about the database's functions is not trusted. */
    private volatile long functionsChangedAt = System.nanoTime();

    /** @param enclosing the jobs within which this one runs, outermost first */
    RunningJob(HeldClaim claim, Object execution, List<RunningJob> enclosing) {
        this.claim = claim;
        this.kept = claim.execution().orElseThrow();
        this.execution = execution;
        this.enclosing = enclosing.stream().map(RunningJob::claim).toList();
        this.withEnclosing = Stream.concat(enclosing.stream(), Stream.of(this)).toList();
    }

    /** The object by which the application knows this run. */
    public Object execution() {
        return execution;
    }

    public FencingToken token() {
        return kept.token();
    }

    public CommitFence newFence() {
        kept.throwIfCancelled();
        return new CommitFence(claim, enclosing);
    }

    HeldClaim claim() {
        return claim;
    }

    /** The jobs that enclose this one, outermost first, and then this one. */
    List<RunningJob> withEnclosing() {
        return withEnclosing;
    }

    JobSessions sessions() {
        return sessions;
    }

    long functionsChangedAt() {
        return functionsChangedAt;
    }

    void mayHaveChangedFunctions() {
        functionsChangedAt = System.nanoTime();
    }

    void end() {
        hasEnded = true;
        sessions.endThoseOfOtherThreads();
    }

    boolean hasEnded() {
        return hasEnded;
    }

    void requireRunning() {
        if (hasEnded) {
            throw new IllegalStateException("The run of " + token() + " has ended, so this write cannot be"
                    + " fenced. Let the job commit its transactions and wait for its tasks before it returns.");
        }
    }

    /**
     * Whether a transaction must lock the job's row before it reads anything, because a renewal after its snapshot
     * would fail its claim check.
     */
    boolean mustLockFirst(Connection connection, ConnectionSettings settings) throws SQLException {
        if (!settings.mayHaveOwnIsolation() && poolIsolation.isEmpty()) {
            poolIsolation = OptionalInt.of(connection.getTransactionIsolation());
        }
        int level = settings.mayHaveOwnIsolation() ? settings.isolation(connection) : poolIsolation.getAsInt();
        return level > Connection.TRANSACTION_READ_COMMITTED;
    }
}
