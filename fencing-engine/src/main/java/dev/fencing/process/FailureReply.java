package dev.fencing.process;

import dev.fencing.driver.ConfigurationException;
import dev.fencing.table.DeclarationException;
import java.io.PrintWriter;
import java.io.StringWriter;

/** The reply to a request that has ended with an exception. */
record Thrown(Kind kind, String message) {

    enum Kind {
        CONFIGURATION,
        DECLARATION,
        MISSING_CHECK,
        INTERNAL
    }

    static Thrown of(Throwable thrown) {
        if (thrown instanceof ConfigurationException) {
            return new Thrown(Kind.CONFIGURATION, String.valueOf(thrown.getMessage()));
        }
        if (thrown instanceof DeclarationException) {
            return new Thrown(Kind.DECLARATION, String.valueOf(thrown.getMessage()));
        }
        if (thrown instanceof MissingCheckException) {
            return new Thrown(Kind.MISSING_CHECK, String.valueOf(thrown.getMessage()));
        }
        if (thrown instanceof OutOfMemoryError) {
            return new Thrown(Kind.CONFIGURATION, "The check exceeds the heap limit. Raise -Xmx in MAVEN_OPTS.");
        }
        StringWriter trace = new StringWriter();
        thrown.printStackTrace(new PrintWriter(trace));
        return new Thrown(
                Kind.INTERNAL, "An internal error stopped Fencing: please report this stack trace.\n" + trace);
    }

    RuntimeException exception() {
        return switch (kind) {
            case CONFIGURATION -> new ConfigurationException(message);
            case DECLARATION -> new DeclarationException(message);
            case MISSING_CHECK -> new MissingCheckException(message);
            case INTERNAL -> new IllegalStateException(message);
        };
    }
}
