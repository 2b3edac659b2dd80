package dev.fencing.runtime;

/** Thrown for a database other than PostgreSQL, MySQL, MariaDB and H2. */
public final class UnsupportedDatabaseException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    UnsupportedDatabaseException(String product) {
        super("The database \"" + product + "\" is not supported. Use PostgreSQL, MariaDB, MySQL or H2.");
    }
}
