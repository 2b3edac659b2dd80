package dev.fencing.runtime.spring;

import dev.fencing.runtime.internal.fence.ThreadScope;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Runs job code without the thread's open entity managers, so that the job does not see entities that were loaded
 * before the claim and may be outdated.
 */
final class JobThread {
    private JobThread() {}

    /** Runs the body as job code, which decides itself which of its commits are fenced. No transaction may be open. */
    static <T extends @Nullable Object, X extends Exception> T run(Body<T, X> body) throws X {
        Runnable restore = hideOpenSessions();
        ThreadScope scope = ThreadScope.unfenced();
        try (scope) {
            return body.run();
        } catch (SQLException e) {
            throw SpringFailures.translate(e);
        } finally {
            restore.run();
        }
    }

    /**
     * Unbinds the thread's entity managers, such as that of open-session-in-view, which the job's transaction would
     * otherwise reuse. Returns the step that binds them again.
     */
    private static Runnable hideOpenSessions() {
        if (PersistenceContexts.bound().isEmpty()) {
            return () -> {};
        }
        // In a method with propagation SUPPORTS, transaction synchronizations own some of the entity managers and
        // expect to unbind them themselves, so suspend those first.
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
