package dev.fencing.runtime.internal.metrics;

import dev.fencing.runtime.Acknowledgement;
import dev.fencing.runtime.Arbiter;
import dev.fencing.runtime.BlockingSession;
import dev.fencing.runtime.ExecutionCancelledException;
import dev.fencing.runtime.FencingListener;
import dev.fencing.runtime.FencingToken;
import dev.fencing.runtime.JobRun;
import dev.fencing.runtime.WriteOutcome;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/**
 * Counts the runtime's events. Pass it to {@link Arbiter#withListener} and bind it to a registry. The number of job ids
 * is unbounded, so only declared jobs get meters of their own, and {@code fencing.takeovers.blocked} has tags only for
 * its first hundred sessions. Thread-safe.
 *
 * <p>In Boot without Actuator, call {@code bindTo(registry)} on the beans {@code fencingMetrics} and
 * {@code fencingBackgroundWrites}.
 *
 * <p>Jobs of {@code FencedJobs} or {@code NamedLeases} are counted as {@code other}, unless you name them with
 * {@code declare}.
 */
public final class FencingMetrics implements FencingListener, MeterBinder {

    private static final int MAX_TAGGED = 100;
    private static final Tags OTHER = Tags.of("table", "other", "job", "other", "session", "other");

    private final LongAdder claims = new LongAdder();
    private final LongAdder renewals = new LongAdder();
    private final LongAdder refusals = new LongAdder();
    private final LongAdder rejectedWrites = new LongAdder();
    private final LongAdder cancellations = new LongAdder();
    private final LongAdder pauses = new LongAdder();
    private final LongAdder endedSessions = new LongAdder();

    private final Map<String, JobMeters> jobs = new ConcurrentHashMap<>();

    // The next two fields are guarded by this object's monitor.
    private final Map<Tags, LongAdder> blocked = new HashMap<>(Map.of(OTHER, new LongAdder()));
    private final List<MeterRegistry> registries = new ArrayList<>();

    /** Creates counters that start at zero. */
    public FencingMetrics() {}

    @Override
    public synchronized void bindTo(MeterRegistry registry) {
        register(registry, "fencing.claims", claims, "Jobs claimed and leases acquired");
        register(registry, "fencing.renewals", renewals, "Leases extended");
        register(
                registry, "fencing.refusals", refusals, "Claim checks and acknowledgements that the job table refused");
        register(registry, "fencing.writes.rejected", rejectedWrites, "Statements that a row's epoch rejected");
        register(registry, "fencing.cancellations", cancellations, "Executions that lost their claim");
        register(registry, "fencing.pauses", pauses, "Process pauses that were longer than a running job's lease");
        register(
                registry,
                "fencing.sessions.ended",
                endedSessions,
                "Database sessions of expired claims that were ended");
        registries.add(registry);
        jobs.values().forEach(meters -> meters.bindTo(registry));
        blocked.forEach((tags, count) -> registerBlocked(registry, tags, count));
    }

    @Override
    public void claimed(FencingToken token) {
        claims.increment();
    }

    @Override
    public void renewed(FencingToken token) {
        renewals.increment();
    }

    @Override
    public void refused(Acknowledgement answer) {
        refusals.increment();
    }

    @Override
    public void fencedOut(WriteOutcome.FencedOut outcome) {
        rejectedWrites.increment();
    }

    @Override
    public void cancelled(ExecutionCancelledException reason) {
        cancellations.increment();
    }

    @Override
    public void paused(Duration pause) {
        pauses.increment();
    }

    @Override
    public void sessionEnded(BlockingSession session) {
        endedSessions.increment();
    }

    @Override
    public synchronized void takeoverBlocked(BlockingSession session) {
        Tags own = Tags.of("table", session.table(), "job", session.job().toString(), "session", session.name());
        blocked.computeIfAbsent(blocked.containsKey(own) || blocked.size() <= MAX_TAGGED ? own : OTHER, tags -> {
                    LongAdder count = new LongAdder();
                    registries.forEach(registry -> registerBlocked(registry, tags, count));
                    return count;
                })
                .increment();
    }

    @Override
    public void declared(String job) {
        meters(job);
    }

    @Override
    public void started(String job) {
        declaredOrOther(job).started();
    }

    @Override
    public void ran(JobRun run) {
        declaredOrOther(run.job()).record(run);
    }

    @Override
    public void gaveUp(String job) {
        declaredOrOther(job).gaveUp();
    }

    private JobMeters declaredOrOther(String job) {
        JobMeters declared = jobs.get(job);
        return declared != null ? declared : meters("other");
    }

    private synchronized JobMeters meters(String job) {
        return jobs.computeIfAbsent(job, unused -> {
            JobMeters meters = new JobMeters(job);
            registries.forEach(meters::bindTo);
            return meters;
        });
    }

    private static void registerBlocked(MeterRegistry registry, Tags tags, LongAdder count) {
        FunctionCounter.builder("fencing.takeovers.blocked", count, LongAdder::doubleValue)
                .description("Database sessions that may block a job and could not be ended")
                .tags(tags)
                .register(registry);
    }

    private static void register(MeterRegistry registry, String name, LongAdder count, String description) {
        FunctionCounter.builder(name, count, LongAdder::doubleValue)
                .description(description)
                .register(registry);
    }
}
