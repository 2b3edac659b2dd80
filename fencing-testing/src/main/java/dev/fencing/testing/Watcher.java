package dev.fencing.testing;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** Knows the watched data sources, and the round that is running on them. */
final class Watcher {

    /** Set while a watched call runs, because one watched data source may wrap another. */
    private static final ThreadLocal<Boolean> IS_NESTED = ThreadLocal.withInitial(() -> false);

    /** Pauses the other applications in this JVM, and returns the step that resumes them. */
    volatile Supplier<Runnable> pausesOthers = () -> () -> {};

    private final List<DataSource> sources = new CopyOnWriteArrayList<>();
    private volatile @Nullable Round round;

    void add(DataSource source) {
        sources.add(source);
    }

    List<DataSource> sources() {
        return sources;
    }

    void show(@Nullable Round running) {
        round = running;
    }

    @Nullable
    Object onDataSource(JdbcProxy.Call call) throws Throwable {
        Object result = call.proceed();
        return result instanceof Connection connection ? new Session(this, connection).watched() : result;
    }

    /** Runs a call that may reach the database. */
    @Nullable
    Object onSession(Session session, Step.Kind kind, String sql, JdbcProxy.Call call) throws Throwable {
        // A worker that has outlived its round stays with that round, which refuses its statements.
        Round running = Actor.current()
                .map(actor -> actor.round)
                .filter(Round::isAborted)
                .orElse(round);
        if (running == null || IS_NESTED.get()) {
            return call.proceed();
        }
        Step step = Step.here(kind, sql);
        if (step.sender() == Step.Sender.RUNTIME_THREAD) {
            // A real pause stops these threads too. They try again, as after any outage.
            throw new SQLException("The takeover test has paused the background work of Fencing's runtime.");
        }
        IS_NESTED.set(true);
        try {
            return running.intercept(session, step, call);
        } finally {
            IS_NESTED.remove();
        }
    }
}
