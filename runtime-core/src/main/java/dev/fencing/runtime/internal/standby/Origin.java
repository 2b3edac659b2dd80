package dev.fencing.runtime.internal.standby;

import java.util.Optional;

/** Where a call that stands by comes from. That decides what it does if its name is held. */
public sealed interface Origin {

    /** An ordinary call. It returns at once, and is made again if the run that holds the name does not finish. */
    record Repeatable(Caller caller) implements Origin {}

    /** A call that is made again. It runs only if the work is still unfinished. */
    record Resumed(Resumption resumption) implements Origin {}

    /** A call after which the process may exit. It waits for the holder, since nobody would be left to do so. */
    record MainThread() implements Origin {}

    /** Makes a job's call again. */
    interface Caller {

        /** Starts the call on another thread, and {@linkplain Resumption#end ends} the resumption after it. */
        void callAgain(Resumption resumption);
    }

    /** Knows whether this instance runs a job on a schedule. */
    interface Schedule {

        /** Returns the caller of the job that this worker has begun, or empty if it is not scheduled here. */
        Optional<Caller> callerOf(String worker);
    }
}
