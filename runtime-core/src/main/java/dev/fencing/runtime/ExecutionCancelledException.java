package dev.fencing.runtime;

/**
 * Thrown when an execution is cancelled. Every later call on the execution throws the same exception, so the handler
 * must stop.
 */
public abstract sealed class ExecutionCancelledException extends RuntimeException
        permits FencedOutException, LeaseLapsedException {

    private static final long serialVersionUID = 1L;

    private final transient FencingToken token;

    ExecutionCancelledException(FencingToken token, String message, Throwable... causes) {
        super(message);
        for (Throwable cause : causes) {
            initCause(cause);
        }
        this.token = token;
    }

    /** Returns the token of the cancelled claim. */
    public final FencingToken token() {
        return token;
    }
}
