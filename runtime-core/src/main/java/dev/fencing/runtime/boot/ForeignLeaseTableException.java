package dev.fencing.runtime.boot;

/** Stops a service whose lease table may be another's, even where the application could start without a database. */
final class ForeignLeaseTableException extends IllegalStateException {

    private static final long serialVersionUID = 1L;

    ForeignLeaseTableException(String message) {
        super(message);
    }
}
