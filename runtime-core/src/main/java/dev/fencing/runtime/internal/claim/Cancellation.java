package dev.fencing.runtime.internal.claim;

import dev.fencing.runtime.ExecutionCancelledException;
import dev.fencing.runtime.FencingListener;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Cancels an execution: keeps the first reason, runs the cleanup callbacks once, and interrupts the handler.
 *
 * <p>The callbacks run before the interrupt, because they abort calls that ignore interrupts, such as a JDBC query.
 * They may block on an unresponsive database themselves, so they run on a separate thread and delay the interrupt by at
 * most a second.
 */
public final class Cancellation {

    private static final Logger LOGGER = System.getLogger("dev.fencing.runtime.Execution");
    private static final Duration CLEANUP_TIMEOUT = Duration.ofSeconds(1);

    private final FencingListener listener;
    private final Thread handler;
    private final List<Runnable> cleanups = new ArrayList<>();
    private final Map<Statement, Boolean> queries = new ConcurrentHashMap<>();
    private @Nullable ExecutionCancelledException reason;
    private boolean isHandlerRunning = true;
    private boolean hasInterrupted;

    public Cancellation(FencingListener listener, Thread handler) {
        this.listener = listener;
        this.handler = handler;
    }

    public synchronized Optional<ExecutionCancelledException> reason() {
        return Optional.ofNullable(reason);
    }

    public void throwIfCancelled() {
        Optional<ExecutionCancelledException> reason = reason();
        if (reason.isPresent()) {
            throw reason.get();
        }
    }

    public void cancel(ExecutionCancelledException cause) {
        List<Runnable> callbacks;
        synchronized (this) {
            if (reason != null || !isHandlerRunning) {
                return;
            }
            reason = cause;
            callbacks = new ArrayList<>(cleanups);
        }
        queries.keySet()
                .forEach(query ->
                        callbacks.add(() -> queries.computeIfPresent(query, (running, any) -> abort(running))));
        listener.cancelled(cause);
        cleanUp(callbacks);
        synchronized (this) {
            if (isHandlerRunning && !isCalledByVirtualHandlerThread()) {
                hasInterrupted = true;
                handler.interrupt();
            }
        }
    }

    /**
     * Has a cancellation cancel this statement, until the returned step is run. That step waits for a cancel request
     * that is on its way, which could otherwise hit the connection's next statement.
     */
    public Runnable cancelsMeanwhile(Statement query) {
        queries.put(query, true);
        return () -> queries.remove(query);
    }

    public void onCancel(Runnable cleanup) {
        synchronized (this) {
            if (reason == null) {
                cleanups.add(cleanup);
                return;
            }
        }
        cleanUp(List.of(cleanup));
    }

    /**
     * Called when the handler has returned. Prevents further interrupts, and clears the thread's interrupt flag if the
     * cancellation set it, so that the thread's next task is not interrupted.
     */
    public void handlerReturned() {
        synchronized (this) {
            isHandlerRunning = false;
            if (hasInterrupted && Thread.currentThread() == handler) {
                Thread.interrupted();
            }
        }
    }

    /**
     * Whether the handler is cancelling its own execution, on a virtual thread. It is not interrupted then: it gets the
     * cancellation as an exception anyway, and an interrupt would close the socket that its rollback needs.
     */
    private boolean isCalledByVirtualHandlerThread() {
        return Thread.currentThread() == handler && handler.isVirtual();
    }

    private static void cleanUp(List<Runnable> cleanups) {
        if (cleanups.isEmpty()) {
            return;
        }
        Thread cleaner = new Thread(() -> cleanups.forEach(Cancellation::run), "fencing-cleanup");
        cleaner.setDaemon(true);
        cleaner.start();
        try {
            cleaner.join(CLEANUP_TIMEOUT.toMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** A callback that fails must not prevent the others from running. */
    private static void run(Runnable cleanup) {
        try {
            cleanup.run();
        } catch (RuntimeException | Error e) {
            LOGGER.log(Level.WARNING, "The cleanup of a cancelled execution failed.", e);
        }
    }

    private static boolean abort(Statement query) {
        try {
            query.cancel();
        } catch (SQLException e) {
            LOGGER.log(Level.WARNING, "The query of a cancelled execution could not be cancelled.", e);
        }
        return true;
    }
}
