package dev.fencing.maven;

import java.util.List;
import java.util.function.Supplier;
import org.apache.maven.execution.MavenSession;
import org.eclipse.aether.SessionData;

/** Keeps values for one Maven run, so that nothing from an earlier build is reused, even in a daemon. */
final class SessionState {

    private SessionState() {}

    /** Returns the value for a key, creating it on first use. All threads and plugin class loaders get the same one. */
    @SuppressWarnings("unchecked") // Each key is used with one type.
    static <T> T of(MavenSession session, Object key, Supplier<T> initial) {
        SessionData data = session.getRepositorySession().getData();
        Object scoped = List.of(SessionState.class.getName(), key, session.getRequest());
        data.set(scoped, null, initial.get());
        return (T) data.get(scoped);
    }
}
