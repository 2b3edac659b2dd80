package dev.fencing.runtime.spring;

import dev.fencing.runtime.internal.jdbc.Resets;
import java.sql.Connection;
import java.sql.SQLException;
import org.springframework.core.PriorityOrdered;
import org.springframework.core.log.LogAccessor;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.support.ResourceTransactionManager;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Clears a session variable that guards read, such as the epoch, when a Spring transaction ends. That must happen after
 * the commit, which includes Hibernate's last flush, but before the application's after-commit callbacks and before the
 * connection returns to its pool.
 */
final class GuardSetting implements TransactionSynchronization, PriorityOrdered {

    private static final LogAccessor LOGGER = new LogAccessor(GuardSetting.class);

    private final Connection connection;
    private final Reset reset;
    private boolean isCleared;

    private GuardSetting(Connection connection, Reset reset) {
        this.connection = connection;
        this.reset = reset;
    }

    static void clearAtEnd(PlatformTransactionManager manager, Connection connection, Reset reset) throws SQLException {
        // PostgreSQL needs no reset, because its setting ends with the transaction.
        releaseAtEnd(manager, connection, outlastsTransaction(connection) ? reset : () -> {});
    }

    /** As {@link #clearAtEnd}, but runs the reset on every database, including PostgreSQL. */
    static void releaseAtEnd(PlatformTransactionManager manager, Connection connection, Reset reset)
            throws SQLException {
        GuardSetting setting = new GuardSetting(connection, reset);
        TransactionSynchronizationManager.registerSynchronization(setting);
        if (!clearsBeforeRelease(manager, setting) && outlastsTransaction(connection)) {
            TransactionSynchronizationManager.registerSynchronization(new BeforeCommit(manager, setting));
        }
    }

    private static boolean outlastsTransaction(Connection connection) throws SQLException {
        return !connection.getMetaData().getDatabaseProductName().equals("PostgreSQL");
    }

    private static boolean clearsBeforeRelease(PlatformTransactionManager manager, GuardSetting setting) {
        return manager instanceof ResourceTransactionManager resources
                && PersistenceContexts.beforeRelease(resources.getResourceFactory(), setting::clear);
    }

    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }

    @Override
    public void afterCommit() {
        clear();
    }

    @Override
    public void afterCompletion(int status) {
        if (status == STATUS_UNKNOWN) {
            // The commit or rollback has failed, so the transaction may still be open. Roll it back, or Spring would
            // commit it by turning auto-commit back on.
            runOrDiscard(() -> {
                if (!connection.isClosed() && !connection.getAutoCommit()) {
                    connection.rollback();
                }
            });
        }
        clear();
    }

    private void clear() {
        if (!isCleared) {
            isCleared = true;
            runOrDiscard(reset);
        }
    }

    /**
     * Runs a step, and discards the connection if it fails. An exception would hide the outcome of the transaction, so
     * none is thrown.
     */
    private void runOrDiscard(Reset step) {
        // Clear the interrupt flag meanwhile: on an interrupted virtual thread, the statement would close the socket.
        boolean wasInterrupted = Thread.interrupted();
        try {
            step.run();
        } catch (SQLException | RuntimeException e) {
            isCleared = true;
            Resets.discard(connection, e);
            LOGGER.warn(e, "A connection could not be reset after its transaction, and was discarded.");
        } finally {
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /**
     * Flushes and clears the variable just before the commit. Used if the transaction manager or JPA provider may
     * return the connection to its pool during the commit, and has no callback for that.
     */
    private record BeforeCommit(PlatformTransactionManager manager, GuardSetting setting)
            implements TransactionSynchronization {

        @Override
        public void beforeCommit(boolean readOnly) {
            if (!readOnly) {
                new TransactionTemplate(manager).executeWithoutResult(TransactionStatus::flush);
            }
        }

        @Override
        public void beforeCompletion() {
            setting.clear();
        }
    }

    interface Reset {
        void run() throws SQLException;
    }
}
