package dev.fencing.baseline;

/** A baseline that is missing or malformed. The message names the file and the remedy. */
public final class BaselineException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    public BaselineException(String message) {
        super(message);
    }
}
