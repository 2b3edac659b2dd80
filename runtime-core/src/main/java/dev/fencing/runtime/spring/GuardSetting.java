package dev.fencing.runtime.spring;

import java.sql.Connection;
import java.sql.SQLException;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Clears a session variable that guards read, after the last flush and before the connection returns to its pool. */
record GuardSetting(PlatformTransactionManager manager, Reset reset) implements TransactionSynchronization {

    static void clearAtEnd(PlatformTransactionManager manager, Connection connection, Reset reset) throws SQLException {
        // On PostgreSQL the setting ends with the transaction, so it can also cover what is written during the commit.
        if (!connection.getMetaData().getDatabaseProductName().equals("PostgreSQL")) {
            TransactionSynchronizationManager.registerSynchronization(new GuardSetting(manager, reset));
        }
    }

    @Override
    public void beforeCommit(boolean readOnly) {
        if (!readOnly) {
            new TransactionTemplate(manager).executeWithoutResult(TransactionStatus::flush);
        }
    }

    @Override
    public void beforeCompletion() {
        try {
            reset.run();
        } catch (SQLException e) {
            throw FencedTransactions.translate(e);
        }
    }

    interface Reset {
        void run() throws SQLException;
    }
}
