package dev.fencing.guard;

/** Thrown when guards are requested for a dialect for which none can be generated. */
public final class UnguardedDialectException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    UnguardedDialectException(String dialect) {
        super("Guards support postgresql, mysql, mariadb and h2, not '" + dialect + "'.");
    }
}
