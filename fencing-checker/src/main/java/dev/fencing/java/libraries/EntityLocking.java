package dev.fencing.java.libraries;

import java.util.Set;
import java.util.regex.Pattern;

/** How JPA, Hibernate and Spring Data protect an entity from concurrent updates. Names are simple names. */
public final class EntityLocking {

    public static final String VERSION = "Version";

    /** Makes Hibernate compare the old values of columns, as it would a version. */
    public static final String COMPARES_COLUMNS = "OptimisticLocking";

    public static final String SERIALIZABLE = "SERIALIZABLE";

    /** The lock modes that update the version of an entity. {@code WRITE} is the older name of the first. */
    public static final Set<String> FORCING =
            Set.of("OPTIMISTIC_FORCE_INCREMENT", "PESSIMISTIC_FORCE_INCREMENT", "WRITE");

    public static final String LOCK = "Lock";

    private static final Pattern HARMLESS_HINT =
            Pattern.compile("(?i).*(?:timeout|fetch_?size|comment|read_?only|flush_?mode|cache.*mode)");

    private EntityLocking() {}

    /** Whether a query's hint, given by its text or by the name of a library's constant, leaves its lock as it is. */
    public static boolean keepsLock(String hint) {
        return HARMLESS_HINT.matcher(hint).matches();
    }

    /** Whether a method of a query can add an outer join, or change how it locks. */
    public static boolean changesLock(String method) {
        return method.matches(
                "(?:set|apply)\\w*Graph|enableFetchProfile|setFollowOn\\w+|set\\w*Lock(?:Mode|Options)|setCacheable");
    }

    /** Whether a constant is a lock mode that locks rows in the database. */
    public static boolean locksRows(String mode) {
        return mode.startsWith("PESSIMISTIC_") || mode.startsWith("UPGRADE_");
    }

    /** Whether an annotation of a repository method, or a method of a session, takes the text of a query. */
    public static boolean takesQuery(String name) {
        return name.endsWith("Query");
    }

    /** Whether a constant of a class is a lock mode that updates the version. Other enums have a {@code WRITE} too. */
    public static boolean forcesVersion(String type, String mode) {
        return FORCING.contains(mode) && (!mode.equals("WRITE") || type.equals("LockModeType"));
    }

    /** Whether a method of a session or a query applies the lock mode that it is given. */
    public static boolean appliesMode(String method) {
        return Set.of("lock", "find", "refresh", "setLockMode").contains(method);
    }

    /** Whether a method of a session loads its argument again. Locking alone keeps the state that was read. */
    public static boolean reloads(String method) {
        return method.equals("refresh");
    }

    /** Whether Spring Data takes the order of a query from a parameter of this type. */
    public static boolean givesOrder(String type) {
        return Set.of("Sort", "JpaSort", "Pageable", "PageRequest").contains(type);
    }

    /** Whether a hint, or the class of an option, only limits the time for which a query waits. */
    public static boolean isTimeout(String name) {
        return name.matches("(?i).*timeout");
    }
}
