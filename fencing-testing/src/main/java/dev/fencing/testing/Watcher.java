package dev.fencing.testing;

import java.sql.Connection;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** Knows the watched data sources, and the round that is running on them. */
final class Watcher {

    /** Set while a watched call runs, because one watched data source may wrap another. */
    private static final ThreadLocal<Boolean> IS_NESTED = ThreadLocal.withInitial(() -> false);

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
        Round running = round;
        if (running == null || IS_NESTED.get()) {
            return call.proceed();
        }
        IS_NESTED.set(true);
        try {
            return running.intercept(session, Step.here(kind, sql), call);
        } finally {
            IS_NESTED.remove();
        }
    }
}
