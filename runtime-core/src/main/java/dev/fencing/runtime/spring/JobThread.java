package dev.fencing.runtime.spring;

import dev.fencing.runtime.Execution;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Marks a thread as running a job, and hides from the job what the thread loaded before the claim. */
final class JobThread {

    /** Not a transaction resource, because it must also cover the listeners that run after the commit. */
    private static final ThreadLocal<Execution> JOB = new ThreadLocal<>();

    private JobThread() {}

    static boolean isCurrent() {
        return JOB.get() != null;
    }

    /** Runs the body as part of a job. No transaction may be open. */
    static <T extends @Nullable Object, X extends Exception> T run(Execution execution, Body<T, X> body) throws X {
        Runnable restore = hideOpenSessions();
        Execution outer = JOB.get();
        JOB.set(execution);
        try {
            return body.run();
        } catch (SQLException e) {
            throw FencedTransactions.translate(e);
        } finally {
            JOB.set(outer);
            restore.run();
        }
    }

    /** A transaction manager reuses a bound entity manager, such as that of open-session-in-view. */
    private static Runnable hideOpenSessions() {
        if (PersistenceContexts.bound().isEmpty()) {
            return () -> {};
        }
        // In a SUPPORTS scope, synchronizations own some of the resources and expect to unbind them themselves.
        Runnable resume = suspendSynchronizations();
        Map<Object, Object> sessions = new HashMap<>(PersistenceContexts.bound());
        sessions.keySet().forEach(TransactionSynchronizationManager::unbindResource);
        return () -> {
            sessions.forEach(TransactionSynchronizationManager::bindResource);
            resume.run();
        };
    }

    private static Runnable suspendSynchronizations() {
        if (!TransactionSynchronizationManager.isSynchronizationActive()) {
            return () -> {};
        }
        List<TransactionSynchronization> suspended = TransactionSynchronizationManager.getSynchronizations();
        suspended.forEach(TransactionSynchronization::suspend);
        TransactionSynchronizationManager.clearSynchronization();
        return () -> {
            TransactionSynchronizationManager.initSynchronization();
            suspended.forEach(TransactionSynchronization::resume);
            suspended.forEach(TransactionSynchronizationManager::registerSynchronization);
        };
    }

    interface Body<T extends @Nullable Object, X extends Exception> {
        T run() throws SQLException, X;
    }
}
