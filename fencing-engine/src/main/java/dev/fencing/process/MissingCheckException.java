package dev.fencing.process;

/** A request needs a check that was kept by an earlier process. The message is the key of that check. */
final class MissingCheckException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    MissingCheckException(String key) {
        super(key);
    }
}
