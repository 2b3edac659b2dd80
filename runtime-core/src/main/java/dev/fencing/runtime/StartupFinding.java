package dev.fencing.runtime;

/** A problem with the database or driver that can silently break fencing. */
public interface StartupFinding {

    /** Returns a description of the problem and its fix. */
    String message();
}
