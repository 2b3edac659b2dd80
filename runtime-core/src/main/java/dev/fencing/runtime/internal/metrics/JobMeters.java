package dev.fencing.runtime.internal.metrics;

import dev.fencing.runtime.JobRun;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.TimeGauge;
import io.micrometer.core.instrument.Timer;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;

/** The meters of one job in this instance. Thread-safe. */
final class JobMeters {

    private record Durations(JobRun.Outcome outcome, Timer timer) {}

    private final String job;
    private final LongAdder skips = new LongAdder();
    private final LongAdder givenUp = new LongAdder();
    private final AtomicInteger running = new AtomicInteger();
    private final List<Durations> timers = new CopyOnWriteArrayList<>();

    /** It starts at the job's declaration, so that an alert also fires for a job that never succeeds. */
    private volatile long lastSuccess = System.nanoTime();

    JobMeters(String job) {
        this.job = job;
    }

    void bindTo(MeterRegistry registry) {
        for (JobRun.Outcome outcome : JobRun.Outcome.values()) {
            if (outcome != JobRun.Outcome.SKIPPED) {
                timers.add(new Durations(
                        outcome,
                        Timer.builder("fencing.job.runs")
                                .description("Runs of a job, and their duration")
                                .tags("job.name", job, "outcome", outcome.name().toLowerCase(Locale.ROOT))
                                .register(registry)));
            }
        }
        FunctionCounter.builder("fencing.job.skips", skips, LongAdder::doubleValue)
                .description("Calls that did not run a job, because its name was taken")
                .tag("job.name", job)
                .register(registry);
        FunctionCounter.builder("fencing.job.given.up", givenUp, LongAdder::doubleValue)
                .description("Unfinished runs of a job that were given up")
                .tag("job.name", job)
                .register(registry);
        Gauge.builder("fencing.job.running", running, AtomicInteger::doubleValue)
                .description("Runs of a job that are going on in this instance")
                .tag("job.name", job)
                .register(registry);
        TimeGauge.builder(
                        "fencing.job.since.success",
                        this,
                        TimeUnit.NANOSECONDS,
                        meters -> System.nanoTime() - meters.lastSuccess)
                .description("Time since a job last succeeded in this instance, or since startup")
                .tag("job.name", job)
                .register(registry);
    }

    void gaveUp() {
        givenUp.increment();
    }

    void started() {
        running.incrementAndGet();
    }

    void record(JobRun run) {
        if (!run.duration().isZero()) {
            running.updateAndGet(count -> Math.max(0, count - 1));
        }
        if (run.outcome() == JobRun.Outcome.SKIPPED) {
            skips.increment();
        } else if (run.outcome() == JobRun.Outcome.SUCCEEDED) {
            lastSuccess = System.nanoTime();
        }
        for (Durations durations : timers) {
            if (durations.outcome() == run.outcome()) {
                durations.timer().record(run.duration());
            }
        }
    }
}
