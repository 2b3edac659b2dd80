package dev.fencing.runtime.micrometer;

import dev.fencing.runtime.Acknowledgement;
import dev.fencing.runtime.Arbiter;
import dev.fencing.runtime.ExecutionCancelledException;
import dev.fencing.runtime.FencingListener;
import dev.fencing.runtime.FencingToken;
import dev.fencing.runtime.WriteOutcome;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.time.Duration;
import java.util.concurrent.atomic.LongAdder;

/**
 * Counts the runtime's events. Pass it to {@link Arbiter#withListener} and bind it to a registry. The counters have no
 * tags, because the number of job ids is unbounded. Thread-safe.
 */
public final class FencingMetrics implements FencingListener, MeterBinder {

    private final LongAdder claims = new LongAdder();
    private final LongAdder renewals = new LongAdder();
    private final LongAdder refusals = new LongAdder();
    private final LongAdder rejectedWrites = new LongAdder();
    private final LongAdder cancellations = new LongAdder();
    private final LongAdder pauses = new LongAdder();

    /** Creates counters that start at zero. */
    public FencingMetrics() {}

    @Override
    public void bindTo(MeterRegistry registry) {
        register(registry, "fencing.claims", claims, "Jobs claimed and leases acquired");
        register(registry, "fencing.renewals", renewals, "Leases extended");
        register(
                registry, "fencing.refusals", refusals, "Claim checks and acknowledgements that the job table refused");
        register(registry, "fencing.writes.rejected", rejectedWrites, "Statements that a row's epoch rejected");
        register(registry, "fencing.cancellations", cancellations, "Executions that lost their claim");
        register(registry, "fencing.pauses", pauses, "Process pauses that delayed a renewal");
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

    private static void register(MeterRegistry registry, String name, LongAdder count, String description) {
        FunctionCounter.builder(name, count, LongAdder::doubleValue)
                .description(description)
                .register(registry);
    }
}
