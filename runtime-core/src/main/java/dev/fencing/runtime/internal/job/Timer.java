package dev.fencing.runtime.internal.job;

/** The application's way to start one job in this instance. Fencing itself computes no schedule. */
public interface Timer {

    enum State {
        /** The job has no schedule here. */
        ABSENT,
        /** The application is not ready yet. */
        STARTING,
        /** The initial delay has not passed. */
        NOT_YET,
        ACTIVE,
        CANCELLED
    }

    default State state() {
        return State.ABSENT;
    }

    /** Starts a call of the job on another thread, and {@linkplain Resumption#end ends} the resumption after it. */
    void callAgain(Resumption resumption);
}
