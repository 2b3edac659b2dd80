package dev.fencing.cli;

import java.io.PrintWriter;

/** Results go to {@code out}; progress and failures go to {@code err}. */
record Terminal(PrintWriter out, PrintWriter err) {

    /** Prints a failure as one line, and returns its exit code. */
    int fail(String message) {
        err.println("fencing: " + message.replaceAll("\\p{Cntrl}+", " "));
        return Main.FAILED;
    }
}
