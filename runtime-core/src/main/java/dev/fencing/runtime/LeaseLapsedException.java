package dev.fencing.runtime;

/**
 * Thrown when the lease expired by the local monotonic clock and the database did not confirm the claim, or when the
 * execution exceeded its maximum run time. The execution stops as a precaution: no newer claim is known.
 */
public final class LeaseLapsedException extends ExecutionCancelledException {

    private static final long serialVersionUID = 1L;

    LeaseLapsedException(FencingToken token, String reason, Throwable... causes) {
        super(token, "lease lapsed: " + token + ": " + reason, causes);
    }
}
