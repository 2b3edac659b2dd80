package dev.fencing.sql.tables;

/**
 * Thrown for an invalid or conflicting declaration. The message states the problem and the fix, and can be shown
 * without a stack trace.
 */
public final class DeclarationException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    public DeclarationException(String message) {
        super(message);
    }
}
