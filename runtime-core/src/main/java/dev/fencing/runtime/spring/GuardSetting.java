package dev.fencing.runtime.spring;

import dev.fencing.runtime.Discard;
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
 * Clears a session variable that guards read. That must follow the commit, which includes Hibernate's last flush, and
 * precede both the application's after-commit callbacks and the connection's return to its pool.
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
        // On PostgreSQL the setting ends with the transaction.
        releaseAtEnd(manager, connection, outlastsTransaction(connection) ? reset : () -> {});
    }

    /** As {@link #clearAtEnd}, for a step that PostgreSQL needs too. */
    static void releaseAtEnd(PlatformTransactionManager manager, Connection connection, Reset reset)
            throws SQLException {
        GuardSetting setting = new GuardSetting(connection, reset);
        TransactionSynchronizationManager.registerSynchronization(setting);
        if (!seesRelease(manager, setting) && outlastsTransaction(connection)) {
            TransactionSynchronizationManager.registerSynchronization(new BeforeCommit(manager, setting));
        }
    }

    private static boolean outlastsTransaction(Connection connection) throws SQLException {
        return !connection.getMetaData().getDatabaseProductName().equals("PostgreSQL");
    }

    private static boolean seesRelease(PlatformTransactionManager manager, GuardSetting setting) {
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
            // The transaction may be open, and Spring would commit it by turning auto-commit back on.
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

    /** Never throws, because that would hide the outcome of the transaction. */
    private void runOrDiscard(Reset step) {
        // On an interrupted virtual thread, the statement would close the socket.
        boolean wasInterrupted = Thread.interrupted();
        try {
            step.run();
        } catch (SQLException | RuntimeException e) {
            isCleared = true;
            Discard.connection(connection, e);
            LOGGER.warn(e, "A connection could not be reset after its transaction, and was discarded.");
        } finally {
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** For a manager or JPA provider that may release the connection during the commit without notice. */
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
