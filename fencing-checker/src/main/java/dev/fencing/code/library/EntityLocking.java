package dev.fencing.code.library;

/** How JPA, Hibernate and Spring Data protect an entity from concurrent updates. Names are simple names. */
public final class EntityLocking {

    public static final String VERSION = "Version";

    /** Makes Hibernate compare the old values of columns, as it would a version. */
    public static final String COMPARES_COLUMNS = "OptimisticLocking";

    public static final String SERIALIZABLE = "SERIALIZABLE";

    private EntityLocking() {}

    /** Whether a constant is a lock mode that locks rows in the database. */
    public static boolean locksRows(String mode) {
        return mode.startsWith("PESSIMISTIC_") || mode.startsWith("UPGRADE_");
    }

    /** Whether an annotation of a repository method, or a method of a session, takes the text of a query. */
    public static boolean takesQuery(String name) {
        return name.endsWith("Query");
    }

    /** Whether a method of a session loads its argument again. Locking alone keeps the state that was read. */
    public static boolean reloads(String method) {
        return method.equals("refresh");
    }
}
