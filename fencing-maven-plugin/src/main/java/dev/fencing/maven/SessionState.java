package dev.fencing.maven;

import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.apache.maven.execution.AbstractExecutionListener;
import org.apache.maven.execution.ExecutionListener;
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
        if (data.get(scoped) == null) {
            data.set(scoped, null, initial.get());
        }
        return (T) data.get(scoped);
    }

    /**
     * Maven offers a plugin no callback for the end of a build, so this wraps the listener that logs it. Actions run in
     * the order of their arrival.
     */
    static void atEnd(MavenSession session, Runnable action) {
        synchronized (session.getRequest()) {
            List<Runnable> actions = of(session, "at end", ArrayList::new);
            actions.add(action);
            if (of(session, "listens", AtomicBoolean::new).getAndSet(true)) {
                return;
            }
            ExecutionListener logger = Objects.requireNonNullElseGet(
                    session.getRequest().getExecutionListener(), AbstractExecutionListener::new);
            session.getRequest().setExecutionListener((ExecutionListener) Proxy.newProxyInstance(
                    ExecutionListener.class.getClassLoader(),
                    new Class<?>[] {ExecutionListener.class},
                    (proxy, method, arguments) -> {
                        if (method.getName().equals("sessionEnded")) {
                            try {
                                runAll(actions);
                            } finally {
                                runAll(cleanUps(session));
                            }
                        }
                        return method.invoke(logger, arguments);
                    }));
        }
    }

    /** Runs an action after all those of {@link #atEnd}, even if one of them fails. */
    static void afterEnd(MavenSession session, Runnable action) {
        synchronized (session.getRequest()) {
            cleanUps(session).add(action);
            atEnd(session, () -> {});
        }
    }

    private static List<Runnable> cleanUps(MavenSession session) {
        return of(session, "after end", ArrayList::new);
    }

    private static void runAll(List<Runnable> actions) {
        // An action can add another.
        while (!actions.isEmpty()) {
            actions.remove(0).run();
        }
    }
}
