package dev.fencing.runtime.internal.events;

import dev.fencing.runtime.Acknowledgement;
import dev.fencing.runtime.BlockingSession;
import dev.fencing.runtime.ExecutionCancelledException;
import dev.fencing.runtime.FencingListener;
import dev.fencing.runtime.FencingToken;
import dev.fencing.runtime.JobRun;
import dev.fencing.runtime.WriteOutcome;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.function.Consumer;

/** Combines listeners, and keeps their exceptions from reaching the runtime. */
public final class Listeners {

    private static final Logger LOGGER = System.getLogger("dev.fencing.runtime.FencingListener");

    private Listeners() {}

    /** Returns a listener that writes Flight Recorder events, if the module jdk.jfr is present. */
    public static FencingListener flightRecorder() {
        boolean present = ModuleLayer.boot().findModule("jdk.jfr").isPresent();
        return present ? new FlightRecorderListener() : new FencingListener() {};
    }

    /** Returns a listener that notifies both, in order. */
    public static FencingListener both(FencingListener first, FencingListener second) {
        return new Both(first, second);
    }

    private record Both(FencingListener first, FencingListener second) implements FencingListener {

        @Override
        public void claimed(FencingToken token) {
            dispatch(listener -> listener.claimed(token));
        }

        @Override
        public void renewed(FencingToken token) {
            dispatch(listener -> listener.renewed(token));
        }

        @Override
        public void refused(Acknowledgement answer) {
            dispatch(listener -> listener.refused(answer));
        }

        @Override
        public void fencedOut(WriteOutcome.FencedOut outcome) {
            dispatch(listener -> listener.fencedOut(outcome));
        }

        @Override
        public void cancelled(ExecutionCancelledException reason) {
            dispatch(listener -> listener.cancelled(reason));
        }

        @Override
        public void paused(Duration pause) {
            dispatch(listener -> listener.paused(pause));
        }

        @Override
        public void sessionEnded(BlockingSession session) {
            dispatch(listener -> listener.sessionEnded(session));
        }

        @Override
        public void takeoverBlocked(BlockingSession session) {
            dispatch(listener -> listener.takeoverBlocked(session));
        }

        @Override
        public void declared(String job) {
            dispatch(listener -> listener.declared(job));
        }

        @Override
        public void started(String job) {
            dispatch(listener -> listener.started(job));
        }

        @Override
        public void ran(JobRun run) {
            dispatch(listener -> listener.ran(run));
        }

        @Override
        public void gaveUp(String job) {
            dispatch(listener -> listener.gaveUp(job));
        }

        private void dispatch(Consumer<FencingListener> event) {
            dispatch(first, event);
            dispatch(second, event);
        }

        private static void dispatch(FencingListener listener, Consumer<FencingListener> event) {
            try {
                event.accept(listener);
            } catch (RuntimeException e) {
                LOGGER.log(Level.WARNING, "A fencing listener failed.", e);
            }
        }
    }
}
