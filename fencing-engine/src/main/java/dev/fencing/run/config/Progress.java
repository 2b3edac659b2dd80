package dev.fencing.run.config;

import dev.fencing.report.Printable;
import java.time.Duration;
import java.util.Timer;
import java.util.TimerTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/** Prints what a check is doing at fixed intervals, so that short runs stay quiet and long ones do not seem to hang. */
public final class Progress implements AutoCloseable {

    public static final Duration INTERVAL = Duration.ofSeconds(10);

    private final Timer timer = new Timer("fencing-progress", true);
    private volatile String activity = "reading files";

    public Progress(Consumer<String> output, Duration interval) {
        long start = System.nanoTime();
        timer.schedule(
                new TimerTask() {
                    @Override
                    public void run() {
                        output.accept("Still running after "
                                + Duration.ofNanos(System.nanoTime() - start).toSeconds() + " s: "
                                + Printable.clean(activity));
                    }
                },
                interval.toMillis(),
                interval.toMillis());
    }

    public void now(String what) {
        activity = what;
    }

    /** Returns a callback for the start of each of {@code total} files. */
    public Consumer<String> counting(String noun, int total) {
        AtomicInteger started = new AtomicInteger();
        return path -> now("checking " + noun + " " + started.incrementAndGet() + " of " + total + " ("
                + ShownText.of(path) + ")");
    }

    @Override
    public void close() {
        timer.cancel();
    }
}
