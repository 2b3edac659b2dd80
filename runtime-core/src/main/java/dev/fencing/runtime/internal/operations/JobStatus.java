package dev.fencing.runtime.internal.operations;

/**
 * What the lease table says about one name, for the whole cluster.
 *
 * @param description the state in a sentence for an operator, with its worker, its times and its attempt
 */
public record JobStatus(String name, State state, String description) {

    /** The state of a name. */
    public enum State {
        /** It has never run, or has been purged. */
        NEVER_RUN,
        RUNNING,
        SUCCEEDED,
        /** Its minimum interval has not passed, or its last run has postponed it. */
        WAITING,
        /** Its last run has failed, or has lost its worker. It may still be resumed. */
        UNFINISHED,
        /** Its last run is unfinished, and that has been reported. */
        GIVEN_UP,
        /** A database session of an earlier run could not be ended. */
        BLOCKED,
        STOPPED,
        PAUSED,
        /** A pause is over, and it has not run since. */
        IDLE
    }
}
