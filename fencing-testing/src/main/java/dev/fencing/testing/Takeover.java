package dev.fencing.testing;

import java.lang.annotation.Annotation;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import javax.sql.DataSource;

/**
 * Tests whether a worker that has lost its job can still write. It pauses the real worker before each statement and
 * commit, lets another worker take the job, and compares the tables.
 *
 * <pre>{@code
 * takeover.of("outbox_job", "locked_at")
 *         .enqueue(() -> orders.place("tea"))
 *         .undoing()
 *         .worker(poller::poll)
 *         .reaper(poller::reap)
 *         .verify();
 * }</pre>
 *
 * <p>In a Spring test, {@link EnableTakeover} provides this object as a bean. Otherwise, create one, and give your code
 * the results of {@link #watch} and {@link #follow(Executor)}.
 */
public final class Takeover {

    /** Code of the application that the test runs. */
    @FunctionalInterface
    public interface Action {
        /** Runs it once. */
        void run() throws Exception;
    }

    private final Watcher watcher = new Watcher();

    /** Creates an instance that watches nothing yet. */
    public Takeover() {}

    /** Returns a data source whose statements the test can pause. Outside a test, it only passes calls on. */
    public DataSource watch(DataSource source) {
        watcher.add(source);
        return JdbcProxy.of(DataSource.class, source, (method, arguments, call) -> watcher.onDataSource(call));
    }

    /**
     * Returns an executor whose tasks belong to the worker that submits them. Outside a test, it only passes them on.
     */
    public Executor follow(Executor executor) {
        return task ->
                Actor.current().<Executor>map(actor -> actor).orElse(executor).execute(task);
    }

    /** As {@link #follow(Executor)}, for code that needs an {@code ExecutorService}. */
    public ExecutorService follow(ExecutorService executor) {
        return new FollowedExecutor(executor);
    }

    /**
     * Begins the test of a job table. The lease column is the one that each claim sets, such as an expiry time or a
     * heartbeat.
     */
    public TakeoverCheck of(String table, String leaseColumn) {
        return new TakeoverCheck(watcher, table, leaseColumn);
    }

    /**
     * Begins the test of the table that the {@code @ClaimTable} of a class declares.
     *
     * @throws IllegalArgumentException if the class does not have exactly one
     */
    public TakeoverCheck of(Class<?> declaration) {
        String lease = element(declaration, "ClaimTable", "leaseColumn")
                .orElseThrow(() -> new IllegalArgumentException(declaration.getName()
                        + " does not have exactly one @ClaimTable. Pass the table and its lease column instead."));
        return of(element(declaration, "ClaimTable", "value").orElseGet(() -> tableOf(declaration)), lease);
    }

    /** Returns the table that an entity has under Boot's naming strategy. */
    static String tableOf(Class<?> entity) {
        return element(entity, "Table", "name")
                .or(() -> element(entity, "Table", "value"))
                .or(() -> element(entity, "TableName", "value"))
                .orElseGet(() -> element(entity, "Entity", "name")
                        .orElse(entity.getSimpleName())
                        .replaceAll("(?<=[a-z0-9])(?=[A-Z])", "_"));
    }

    Watcher watcher() {
        return watcher;
    }

    /** Reads an annotation by its name, so that this module needs neither Fencing's annotations nor those of JPA. */
    private static Optional<String> element(Class<?> type, String annotation, String name) {
        for (Annotation each : type.getAnnotations()) {
            if (each.annotationType().getSimpleName().equals(annotation)) {
                try {
                    return Optional.of(String.valueOf(
                                    each.annotationType().getMethod(name).invoke(each)))
                            .filter(value -> !value.isEmpty());
                } catch (ReflectiveOperationException absent) {
                    return Optional.empty();
                }
            }
        }
        return Optional.empty();
    }
}
