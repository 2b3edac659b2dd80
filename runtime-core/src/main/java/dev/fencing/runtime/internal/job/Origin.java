package dev.fencing.runtime.internal.job;

import java.time.Instant;

/** Where a call comes from. For a job that stands by, that decides what the call does if its name is held. */
public sealed interface Origin {

    /** When the application made the call. */
    Instant time();

    /** An ordinary call. It returns at once, and is made again if the run that holds the name does not finish. */
    record Ordinary(Instant time, Timer timer) implements Origin {}

    /** A call that is made again. It runs only if the work is still unfinished. */
    record Resumed(Instant time, Resumption resumption) implements Origin {}

    /** A call after which the process exits. It waits for the holder, since nobody would be left to do so. */
    record BeforeExit(Instant time) implements Origin {}
}
