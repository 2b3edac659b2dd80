package dev.fencing.testing;

import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The settings of one takeover test. It needs {@link #enqueue} and {@link #worker}, and runs in {@link #verify}. */
public final class TakeoverCheck {

    private final Watcher watcher;
    private final String table;
    private final String lease;
    private final Set<String> ignored = new LinkedHashSet<>();
    private final Set<String> epochTables = new LinkedHashSet<>();
    private Optional<Takeover.Action> enqueue = Optional.empty();
    private Optional<Takeover.Action> worker = Optional.empty();
    private Optional<Takeover.Action> successor = Optional.empty();
    private Optional<Takeover.Action> reaper = Optional.empty();
    private Optional<Takeover.Action> cancel = Optional.empty();
    private Optional<String> expiry = Optional.empty();
    private boolean mayRunAgain;
    private boolean undoes;
    private Duration timeout = Duration.ofSeconds(20);

    TakeoverCheck(Watcher watcher, String table, String lease) {
        this.watcher = watcher;
        this.table = table;
        this.lease = lease;
    }

    /**
     * Sets the code that commits exactly one job. It runs before each replay, after which the test deletes the new
     * jobs.
     */
    public TakeoverCheck enqueue(Takeover.Action oneJob) {
        enqueue = Optional.of(oneJob);
        return this;
    }

    /**
     * Undoes the changes of each replay, including those of {@link #enqueue}, in all tables that are not ignored. The
     * test is inconclusive if it cannot restore a row exactly, or if it notices another writer.
     */
    public TakeoverCheck undoing() {
        undoes = true;
        return this;
    }

    /** Sets one round of the worker, which claims the job, does it and returns. */
    public TakeoverCheck worker(Takeover.Action oneRound) {
        worker = Optional.of(oneRound);
        return this;
    }

    /** Sets the round of a second instance. It is needed if a worker has a name, a flag or a lock in memory. */
    public TakeoverCheck successor(Takeover.Action oneRound) {
        successor = Optional.of(oneRound);
        return this;
    }

    /** Sets the code that frees expired jobs, unless the claim takes them itself. */
    public TakeoverCheck reaper(Takeover.Action oneRound) {
        reaper = Optional.of(oneRound);
        return this;
    }

    /** Sets the code by which an operator cancels the job. The worker must change nothing after that either. */
    public TakeoverCheck cancel(Takeover.Action ofOperator) {
        cancel = Optional.of(ofOperator);
        return this;
    }

    /** Sets the statement that ends a lease which is no timestamp, such as {@code UPDATE jobs SET lease_millis = 1}. */
    public TakeoverCheck expiry(String statement) {
        expiry = Optional.of(statement);
        return this;
    }

    /** Neither checks nor restores these tables. Name only a log of attempts, or a table that is only read. */
    public TakeoverCheck ignoring(String... tables) {
        ignored.addAll(List.of(tables));
        return this;
    }

    /**
     * Names the tables whose rows store the epoch of their last writer. A stale worker may write such a row until its
     * successor has written it, or has finished.
     *
     * @param tables each is the name of a table, or a class with {@code @FencedTable}
     * @throws IllegalArgumentException if one is neither, or if a class declares no table with {@code Fence.EPOCH}
     */
    public TakeoverCheck epochPredicate(Object... tables) {
        for (Object each : tables) {
            if (each instanceof String name) {
                epochTables.add(name);
            } else if (each instanceof Class<?> type) {
                epochTables.addAll(FencedTables.of(type));
            } else {
                throw new IllegalArgumentException(
                        "Pass the name of a table, or a class with @FencedTable, instead of " + each + ".");
            }
        }
        return this;
    }

    /** Allows the round to throw, and to leave a job to claim, as a failed or a recurring one does. */
    public TakeoverCheck mayRunAgain() {
        mayRunAgain = true;
        return this;
    }

    /** Sets how long one round or statement may take. The default is 20 seconds. */
    public TakeoverCheck timeout(Duration longest) {
        timeout = longest;
        return this;
    }

    /**
     * Runs the test, and prints and returns what it has covered.
     *
     * @throws AssertionError if a stale worker has changed a row, or with a message that begins with "Inconclusive" if
     *     nothing could be shown
     * @throws IllegalStateException if the set-up or the worker is missing
     */
    public String verify() {
        if (enqueue.isEmpty() || worker.isEmpty()) {
            throw new IllegalStateException("Call enqueue(…) and worker(…) before verify().");
        }
        String covered = Verification.run(
                watcher,
                new Scenario(
                        table,
                        lease,
                        List.copyOf(ignored),
                        List.copyOf(epochTables),
                        enqueue.get(),
                        worker.get(),
                        successor.orElse(worker.get()),
                        reaper,
                        cancel,
                        expiry,
                        mayRunAgain,
                        undoes,
                        timeout));
        System.out.println(covered);
        return covered;
    }
}
