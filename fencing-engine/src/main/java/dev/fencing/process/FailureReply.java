package dev.fencing.process;

import dev.fencing.run.config.ConfigurationException;
import dev.fencing.sql.tables.DeclarationException;
import java.io.PrintWriter;
import java.io.StringWriter;

/** The reply to a request that has ended with an exception. */
record FailureReply(Kind kind, String message) {

    enum Kind {
        CONFIGURATION,
        DECLARATION,
        MISSING_CHECK,
        INTERNAL
    }

    static FailureReply of(Throwable thrown) {
        if (thrown instanceof ConfigurationException) {
            return new FailureReply(Kind.CONFIGURATION, String.valueOf(thrown.getMessage()));
        }
        if (thrown instanceof DeclarationException) {
            return new FailureReply(Kind.DECLARATION, String.valueOf(thrown.getMessage()));
        }
        if (thrown instanceof MissingCheckException) {
            return new FailureReply(Kind.MISSING_CHECK, String.valueOf(thrown.getMessage()));
        }
        if (thrown instanceof OutOfMemoryError) {
            return new FailureReply(Kind.CONFIGURATION, "The check exceeds the heap limit. Raise -Xmx in MAVEN_OPTS.");
        }
        StringWriter trace = new StringWriter();
        thrown.printStackTrace(new PrintWriter(trace));
        return new FailureReply(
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
