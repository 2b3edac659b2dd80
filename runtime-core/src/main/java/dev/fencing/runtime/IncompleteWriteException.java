package dev.fencing.runtime;

/** Thrown when a write was not fenced out but changed an unexpected number of rows. Roll back the transaction. */
public final class IncompleteWriteException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    IncompleteWriteException(String message) {
        super(message);
    }
}
