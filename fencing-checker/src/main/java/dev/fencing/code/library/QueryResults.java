package dev.fencing.code.library;

import java.util.Set;

/** The methods by which JDBC, Spring, JDBI and JPA return the values of a query unchanged. */
public final class QueryResults {

    private static final Set<String> COLUMN =
            Set.of("getLong", "getInt", "getString", "getObject", "getBytes", "getBigDecimal");

    private static final Set<String> UNWRAP = Set.of(
            "get",
            "getFirst",
            "orElseThrow",
            "stream",
            "findFirst",
            "findOne",
            "first",
            "one",
            "single",
            "optional",
            "list",
            "toList",
            "longValue",
            "getSingleResult",
            "getResultList",
            "executeQuery");

    private static final Set<String> MAP = Set.of("query", "queryForObject", "queryForList", "mapTo", "map");

    private QueryResults() {}

    /** Whether the first argument is the label or position of a column. */
    public static boolean readsColumn(String method) {
        return COLUMN.contains(method);
    }

    /** Whether the method returns all or one of its receiver's rows. */
    public static boolean unwraps(String method) {
        return UNWRAP.contains(method);
    }

    /** Whether the method converts rows with a class or row mapper that it is given. */
    public static boolean maps(String method) {
        return MAP.contains(method);
    }

    /** Whether the method binds its second argument to the parameter that the first one names. */
    public static boolean binds(String method) {
        return method.startsWith("set") || method.equals("bind") || method.equals("param");
    }
}
