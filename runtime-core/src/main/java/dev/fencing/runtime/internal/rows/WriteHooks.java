package dev.fencing.runtime.internal.rows;

import dev.fencing.runtime.FencingListener;
import dev.fencing.runtime.WriteOutcome;
import dev.fencing.runtime.internal.events.Listeners;

/** Lets an execution stop a write before it runs, and react when it is fenced out. */
public interface WriteHooks {

    /** For a write that is not bound to an execution. */
    WriteHooks NONE = new WriteHooks() {
        private final FencingListener listener = Listeners.flightRecorder();

        @Override
        public void beforeWrite() {}

        @Override
        public void fencedOut(WriteOutcome.FencedOut outcome) {
            listener.fencedOut(outcome);
        }
    };

    /** Throws if the execution is cancelled. */
    void beforeWrite();

    /** Called when a write is fenced out. */
    void fencedOut(WriteOutcome.FencedOut outcome);
}
