package dev.fencing.runtime.internal.fence;

import dev.fencing.runtime.internal.jdbc.Jdbc;
import dev.fencing.runtime.internal.jdbc.OwnConnection;
import dev.fencing.runtime.internal.jdbc.Trait;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * Follows one connection of a {@code FencingDataSource}. It hands each call that can write or end a transaction to
 * {@link JobWrites} or {@link NonJobWrites}, as the thread's {@link ThreadScope} requires. Not thread-safe, like the
 * connection.
 */
public final class ConnectionFence implements OwnConnection.Bypassable, JobSessions.Kept {
    private final Connection connection;
    private final Session session;
    private final JobWrites jobWrites;
    private final NonJobWrites nonJobWrites;
    private @Nullable ConnectionFence innermost;
    private boolean isBypassed;
    private boolean isKept;

    /** The thread that has used the connection last, and whether it is in a call. Any thread may close it. */
    private volatile Thread user = Thread.currentThread();

    private volatile boolean isExecuting;

    /** The jobs for which {@link #job} was found. */
    private List<RunningJob> jobs = List.of();

    private Optional<RunningJob> job = Optional.empty();

    private ConnectionFence(Connection connection, Optional<DataSource> source) {
        this.connection = connection;
        this.session = new Session(connection, source);
        this.jobWrites = new JobWrites(session);
        this.nonJobWrites = new NonJobWrites(session);
    }

    /** Returns the fence for a connection that was just borrowed, or that of a connection which the job has kept. */
    static ConnectionFence borrow(Connection connection, Optional<DataSource> source) {
        Optional<RunningJob> job = ThreadScope.currentJob();
        try {
            Optional<ConnectionFence> kept = job.isEmpty()
                    ? Optional.empty()
                    : job.get().sessions().takeKept(connection).map(ConnectionFence.class::cast);
            if (kept.isPresent()) {
                connection.close();
            }
            ConnectionFence fence = kept.orElseGet(() -> new ConnectionFence(connection, source));
            job.ifPresent(running -> LeaseDatabase.noteHeld(running.token(), fence.session));
            return fence;
        } catch (SQLException e) {
            throw new IllegalStateException("The job's open transaction cannot be continued.", e);
        }
    }

    /** Returns the fence behind a connection, which may be another library's wrapper. */
    public static Optional<ConnectionFence> of(Connection connection) throws SQLException {
        return Jdbc.unwrap(connection, ConnectionFence.class);
    }

    /**
     * Returns whether the connection's open transaction will check a claim when it commits. Ask after the transaction's
     * first write, because the fence may begin only then.
     */
    public static boolean isFenced(Connection connection) throws SQLException {
        Optional<ConnectionFence> fence = of(connection);
        return fence.isPresent() && fence.get().innermost().isFenced();
    }

    /**
     * Returns the fence that is closest to the driver. If wrappers are nested, as with a routing DataSource over
     * wrapped pools, only that one acts, because only it sees every commit.
     */
    public ConnectionFence innermost() throws SQLException {
        if (innermost == null) {
            innermost = of(connection).orElse(this);
        }
        return innermost;
    }

    /** Ignores the thread's scope until the returned step is run. For the runtime's own statements. */
    @Override
    public Runnable bypass() {
        if (isKept) {
            throw new IllegalStateException("The job has begun a transaction with SQL, which this call would join."
                    + " Send COMMIT or ROLLBACK first.");
        }
        isBypassed = true;
        return () -> isBypassed = false;
    }

    @Override
    public Optional<DataSource> source() {
        return session.source();
    }

    /** Lets the open transaction mark and check with a fence that a framework has begun. */
    public void adopt(CommitFence fence) {
        jobWrites.transaction().adopt(fence);
        LeaseDatabase.noteHeld(fence.token(), session);
    }

    public boolean isFenced() {
        return jobWrites.transaction().isFenced();
    }

    @Override
    public Connection connection() {
        return connection;
    }

    boolean isAbandoned() {
        return session.isAbandoned();
    }

    boolean isInJob() throws SQLException {
        return job().isPresent();
    }

    @Nullable
    Object execute(StatementCall call) throws SQLException {
        user = Thread.currentThread();
        isExecuting = true;
        try {
            return send(call);
        } finally {
            isExecuting = false;
        }
    }

    private @Nullable Object send(StatementCall call) throws SQLException {
        Optional<RunningJob> current = job();
        StatementCall sent = call;
        if (isNonJobWriter() && !isFenced()) {
            sent = call.through(() -> nonJobWrites.execute(call));
        } else if (nonJobWrites.isActive()) {
            nonJobWrites.beforeOther(call);
            sent = call.through(() -> nonJobWrites.executeOther(call));
        }
        return current.isPresent() || jobWrites.isActive() ? jobWrites.execute(current, sent) : sent.proceed();
    }

    /**
     * Called before the application gets an object of the driver. Returns false if what is sent through that object
     * cannot be fenced or declared.
     *
     * @param checksAgain whether to check the claim even if the job has such an object already
     */
    boolean expectUnseenWrites(boolean checksAgain) throws SQLException {
        user = Thread.currentThread();
        Optional<RunningJob> current = job();
        if (current.isPresent()) {
            return jobWrites.expectUnseenWrites(current.get(), checksAgain);
        }
        return !isNonJobWriter() || nonJobWrites.expectUnseenWrites();
    }

    @Nullable
    Object commit(JdbcCall call) throws SQLException {
        try {
            if (!jobWrites.isActive()) {
                return call.proceed();
            }
            // In auto-commit mode, some drivers refuse this call, and others end a transaction that SQL has begun.
            return connection.getAutoCommit() ? jobWrites.mayCommit(call) : jobWrites.commit(call, true);
        } finally {
            nonJobWrites.afterTransaction();
        }
    }

    @Nullable
    Object rollback(JdbcCall call) throws SQLException {
        try {
            if (jobWrites.isActive() && (connection.isClosed() || !connection.getAutoCommit())) {
                return jobWrites.rollback(call);
            }
            jobWrites.transaction().mayHaveEnded();
            return call.proceed();
        } finally {
            nonJobWrites.afterTransaction();
        }
    }

    @Nullable
    Object rollbackToSavepoint(JdbcCall call) throws SQLException {
        try {
            return jobWrites.rollbackToSavepoint(call);
        } finally {
            nonJobWrites.afterRollbackToSavepoint();
        }
    }

    /** Turning auto-commit on commits the open transaction, so that commit is made here, with its check. */
    void setAutoCommit(boolean autoCommit) throws SQLException {
        boolean changes = (jobWrites.isActive() || nonJobWrites.isActive()) && connection.getAutoCommit() != autoCommit;
        if (changes && autoCommit && jobWrites.isActive()) {
            commit(session::commit);
        }
        if (isAbandoned()) {
            return;
        }
        JdbcCall call = () -> {
            session.setAutoCommit(autoCommit);
            return null;
        };
        // SQL may have turned auto-commit off without the driver knowing, and the call then commits.
        if (autoCommit && session.isInDoubt() && session.has(Trait.IMPLICIT_COMMITS)) {
            jobWrites.mayCommit(call);
        } else {
            call.proceed();
        }
        if (changes) {
            nonJobWrites.afterTransaction();
        }
    }

    void setIsolation(int level, JdbcCall call) throws SQLException {
        if (jobWrites.isActive() && session.dialect().commitsToChangeIsolation()) {
            jobWrites.mayCommit(call);
        } else {
            call.proceed();
        }
        session.settings().isolation(level);
    }

    /** Returns the connection to its pool, unless the job must get it again; see {@link JobSessions#keep}. */
    void close() throws SQLException {
        isKept = false;
        if (session.isUnpooled()
                && user != Thread.currentThread()
                && (jobWrites.isActive() || nonJobWrites.isActive())) {
            // The other thread may be waiting for the server, and only this call ends that wait. Any statement would
            // queue behind it. If that thread is in a call of the wrapper, it cleans up when the call fails.
            boolean isBusy = isExecuting;
            connection.close();
            if (isBusy) {
                return;
            }
            session.abandon(new SQLException("Another thread has closed the connection."));
        }
        // Without a pool, nobody gets this session again, and closing it rolls back.
        Optional<RunningJob> current =
                session.isInDoubt() && !session.isUnpooled() ? ThreadScope.currentJob() : Optional.empty();
        if (current.isPresent()) {
            session.reset(() -> {
                isKept = session.isInTransactionBySql();
                current.get().claim().throwIfLost();
            });
        }
        if (isKept && !isAbandoned()) {
            current.orElseThrow().sessions().keep(this);
        } else {
            release();
        }
    }

    @Override
    public boolean closeKept() {
        boolean[] hasWrites = {true};
        session.reset(() -> hasWrites[0] = jobWrites.mayHaveUncommittedWrites());
        session.reset(() -> {
            jobWrites.close();
            session.rollBack();
        });
        session.reset(this::release);
        return hasWrites[0];
    }

    /** Clears the session for its next borrower. A pool above the wrapper calls this in place of {@link #close}. */
    void endRequest() {
        if (jobWrites.isActive()) {
            jobWrites.close();
        }
        if (nonJobWrites.isActive()) {
            nonJobWrites.close();
        }
    }

    private void release() throws SQLException {
        endRequest();
        if (!isAbandoned()) {
            connection.close();
        }
    }

    /** Returns the thread's innermost job whose claim this connection can check. */
    @SuppressWarnings("ReferenceEquality") // A scope keeps its list, so identity shows that nothing has changed.
    private Optional<RunningJob> job() throws SQLException {
        List<RunningJob> current = isBypassed ? List.of() : ThreadScope.fencingJobs();
        // A driver may move a connection from a replica to the primary, so "another database" is not remembered.
        if (current != jobs || (job.isEmpty() && !current.isEmpty())) {
            Optional<RunningJob> found = Optional.empty();
            for (int i = current.size() - 1; i >= 0 && found.isEmpty() && equals(innermost()); i--) {
                HeldClaim claim = current.get(i).claim();
                if (i == current.size() - 1 ? claim.isReachedBy(session) : claim.encloses(session)) {
                    found = Optional.of(current.get(i));
                }
            }
            jobs = current;
            job = found;
        }
        return job;
    }

    private boolean isNonJobWriter() throws SQLException {
        return ThreadScope.isNonJobWriter() && !isBypassed && equals(innermost()) && session.isSupported();
    }
}
