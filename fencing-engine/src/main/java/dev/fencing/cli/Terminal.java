package dev.fencing.cli;

import java.io.PrintWriter;
import java.nio.charset.Charset;

/** Results go to {@code out}; progress and failures go to {@code err}. */
record Terminal(PrintWriter out, PrintWriter err) {

    static Terminal ofSystem() {
        return new Terminal(
                new PrintWriter(System.out, true, Charset.defaultCharset()),
                new PrintWriter(System.err, true, Charset.defaultCharset()));
    }

    /** Prints a failure as one line, and returns its exit code. */
    int fail(String message) {
        err.println("fencing: " + message.replaceAll("\\p{Cntrl}+", " "));
        return Main.FAILED;
    }
}
