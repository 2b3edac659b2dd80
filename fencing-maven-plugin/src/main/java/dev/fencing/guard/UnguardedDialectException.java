package dev.fencing.guard;

/** No guards are written for this database. */
public final class UnguardedDialectException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    UnguardedDialectException(String dialect) {
        super("Guards support postgresql, mysql, mariadb and h2, not '" + dialect
                + "'. Set -Dfencing.dialect, or write your own triggers as described by " + GuardScript.PAGE + ".");
    }
}
