package dev.fencing.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import dev.fencing.runtime.internal.jdbc.Deadline;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** An application instance with its own pool, keeper and threads, which records the events of its runtime. */
final class Instance implements FencingListener, AutoCloseable {

    final HikariDataSource pool;
    final Arbiter arbiter;
    final LeaseKeeper keeper;
    final NamedLeases leases;
    final ExecutorService threads = Executors.newCachedThreadPool();
    final List<BlockingSession> ended = new CopyOnWriteArrayList<>();
    final List<JobRun> runs = new CopyOnWriteArrayList<>();

    Instance(JobService service, int poolSize) throws SQLException {
        this(service.pool(poolSize));
    }

    Instance(HikariDataSource pool) throws SQLException {
        this.pool = pool;
        this.arbiter = Arbiter.of(pool, JobTable.of("fencing_lease")).withListener(this);
        this.keeper = LeaseKeeper.of(arbiter);
        this.leases = NamedLeases.of(keeper);
    }

    static void await(Callable<Boolean> condition) throws Exception {
        Deadline end = Deadline.after(JobService.MINUTE);
        while (!condition.call()) {
            assertThat(end.hasPassed()).as("timed out").isFalse();
            Thread.sleep(20);
        }
    }

    @Override
    public void sessionEnded(BlockingSession session) {
        ended.add(session);
    }

    @Override
    public void ran(JobRun run) {
        runs.add(run);
    }

    @Override
    public void close() {
        threads.shutdownNow();
        keeper.close();
        pool.close();
    }
}
