package dev.fencing.runtime;

import static dev.fencing.runtime.JobService.increment;

import dev.fencing.fixtures.database.Intercepted;
import java.sql.SQLException;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import javax.sql.DataSource;

/** A worker without renewals that stops before a chosen JDBC call, and stays there until it is resumed. */
final class PausedWorker implements AutoCloseable {

    /** Pauses in the transaction's body, after it has locked the item's row. */
    static final Predicate<String> IN_BODY = sql -> sql.startsWith("UPDATE inventory");

    /** Pauses just before the commit, when the transaction has locked the job's row. */
    static final Predicate<String> AT_COMMIT = "commit"::equals;

    private final CompletableFuture<Boolean> paused = new CompletableFuture<>();
    private final CompletableFuture<Boolean> resumed = new CompletableFuture<>();
    private final CompletableFuture<Optional<Throwable>> failure = new CompletableFuture<>();

    /** Starts a fenced transaction that increments an item and completes the job, and returns once it has paused. */
    static PausedWorker in(JobService service, Claim claim, String sku, Predicate<String> at) throws Exception {
        return in(service.dataSource, claim, sku, at);
    }

    static PausedWorker in(DataSource dataSource, Claim claim, String sku, Predicate<String> at) throws Exception {
        PausedWorker worker = new PausedWorker();
        DataSource pausing = worker.pausing(dataSource, at);
        Arbiter arbiter = arbiterOf(claim, dataSource);
        return worker.start(() -> Internals.inTransaction(arbiter, pausing, claim.token(), tx -> {
            tx.completeOnCommit();
            return increment(tx, sku);
        }));
    }

    static Arbiter arbiterOf(Claim claim, DataSource dataSource) throws SQLException {
        JobTable jobs = claim.token().counter() instanceof EpochCounter.PerJob own
                ? JobTable.of(own.table())
                : JobTable.newBuilder("jobs").sharedCounter("job_epoch").build();
        return Arbiter.of(dataSource, jobs);
    }

    DataSource pausing(DataSource dataSource, Predicate<String> at) {
        return Intercepted.of(dataSource, (connection, sql, call) -> {
            if (at.test(sql) && paused.complete(true)) {
                resumed.join();
            }
            return call.proceed();
        });
    }

    /** Returns once the task has paused. */
    PausedWorker start(Callable<?> task) throws Exception {
        new Thread(() -> {
                    try {
                        task.call();
                        failure.complete(Optional.empty());
                    } catch (Exception | AssertionError e) {
                        failure.complete(Optional.of(e));
                    }
                    paused.completeExceptionally(
                            new SQLException("The worker ended without a pause: " + failure.join()));
                })
                .start();
        paused.get(1, TimeUnit.MINUTES);
        return this;
    }

    void resume() {
        resumed.complete(true);
    }

    /** Resumes the worker and returns what it throws. */
    Optional<Throwable> finish() {
        resume();
        return failure.orTimeout(1, TimeUnit.MINUTES).join();
    }

    @Override
    public void close() {
        finish();
    }
}
