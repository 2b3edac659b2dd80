package dev.fencing.java.jobs.execution;

/** How a path of calls begins. */
public enum Start {
    /** A {@code @FencedJob} method, or a callback of the runtime in which every commit is fenced. */
    JOB,
    /** A {@code @FencedWrite} method that takes a fenced transaction, and whose callers are in other modules. */
    ASSUMED,
    /** Any other {@code @FencedWrite} method that nothing in this module calls. */
    UNCALLED,
    /** An entry point that is itself a {@code @NonJobWriter}. */
    NON_JOB,
    /** Code that seems to run for a request. */
    REQUEST,
    /** One of the {@link HandlerMethods}, on a path to a table that requests may write. */
    HANDLER,
    /** A listener whose event Spring may publish for an aggregate, or deliver on any thread. */
    EVENT,
    SCHEDULED,
    LISTENER,
    /** A part of a Spring Batch step that is not known to run on its launcher's thread. */
    STEP,
    LOOP,
    SHUTDOWN,
    /** Code that holds a claim, but whose connections are not fenced. */
    CLAIMED,
    /** A {@code @FencedJob} method that no proxy can intercept. */
    UNPROXIED,
    /** A callback that has left the thread of its job. */
    ESCAPED,
    /** The callback of {@code CurrentJob.runUnfenced}. */
    UNFENCED,
    /** A method that a request calls, and that only a weak sign shows to have another caller. */
    POSSIBLE,
    UNKNOWN;

    /** Returns the start of job code that has no fenced job around it. */
    public static Start of(JobCode.Kind kind) {
        return switch (kind) {
            case DECLARED, CLAIM_HOLDER -> CLAIMED;
            case SCHEDULED -> SCHEDULED;
            case LISTENER -> LISTENER;
            case STEP -> STEP;
            case LOOP -> LOOP;
        };
    }

    /** Whether such code has a claim, with which a statement can fence itself. */
    public boolean hasClaim() {
        return this == CLAIMED || this == ASSUMED;
    }

    /** Whether a stale worker is known to run such code without a fence. */
    public boolean isBackground() {
        return switch (this) {
            case SCHEDULED, LISTENER, STEP, LOOP, SHUTDOWN, CLAIMED, UNPROXIED, ESCAPED, UNFENCED -> true;
            case JOB, ASSUMED, UNCALLED, NON_JOB, REQUEST, HANDLER, EVENT, POSSIBLE, UNKNOWN -> false;
        };
    }
}
