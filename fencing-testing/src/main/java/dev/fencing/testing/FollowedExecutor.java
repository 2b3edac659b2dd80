package dev.fencing.testing;

import java.util.List;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;

/** Gives the tasks of a worker to its {@link Actor}, and everything else to the application's executor. */
final class FollowedExecutor extends AbstractExecutorService {

    private final ExecutorService own;

    FollowedExecutor(ExecutorService own) {
        this.own = own;
    }

    @Override
    public void execute(Runnable task) {
        Actor.current().<Executor>map(actor -> actor).orElse(own).execute(task);
    }

    @Override
    public void shutdown() {
        own.shutdown();
    }

    @Override
    public List<Runnable> shutdownNow() {
        return own.shutdownNow();
    }

    @Override
    public boolean isShutdown() {
        return own.isShutdown();
    }

    @Override
    public boolean isTerminated() {
        return own.isTerminated();
    }

    @Override
    public boolean awaitTermination(long timeout, TimeUnit unit) throws InterruptedException {
        return own.awaitTermination(timeout, unit);
    }
}
