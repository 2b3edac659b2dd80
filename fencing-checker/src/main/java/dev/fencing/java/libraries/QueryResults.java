package dev.fencing.java.libraries;

import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** The methods by which JDBC, Spring, JDBI, jOOQ and JPA return the values of a query unchanged. */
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
            "singleValue",
            "optional",
            "list",
            "toList",
            "longValue",
            "intValue",
            "getResultStream",
            "fetch",
            "fetchOne",
            "fetchSingle",
            "fetchAny",
            "fetchOptional",
            "getSingleResult",
            "getResultList",
            "executeQuery");

    private static final Set<String> MAP = Set.of(
            "query",
            "queryForObject",
            "queryForList",
            "mapTo",
            "map",
            "fetchInto",
            "fetchOneInto",
            "fetchSingleInto",
            "fetchOptionalInto");

    private static final Pattern READS = Pattern.compile(
            "(?:select|get|find|query|list|count|exist|is|has|search|load|fetch|read|sum|max|min|check|total|page)"
                    + "(?!\\p{Ll}).*|exists.*");

    private QueryResults() {}

    /** Whether the name of a repository's or mapper's method is that of a query. */
    public static boolean isQuery(String method) {
        return READS.matcher(method).matches();
    }

    /** Whether a library returns rows only later, in a future or publisher. */
    public static boolean isReactive(Library library) {
        return library.equals(SpringR2dbc.LIBRARY) || library.equals(Vertx.LIBRARY);
    }

    /** Whether the first argument is the label or position of a column. */
    public static boolean readsColumn(String method) {
        return COLUMN.contains(method);
    }

    /** Whether the method's argument, if it is a label or a jOOQ field, selects a column of a row or of all rows. */
    public static boolean picksColumn(String method) {
        return method.equals("get") || method.equals("getValue") || method.startsWith("fetch");
    }

    /** Whether the method calls its callback at once, or when its stream is collected, with each of the rows. */
    public static boolean visitsRows(String method) {
        return Set.of("forEach", "ifPresent", "map", "peek").contains(method);
    }

    /** Whether the method calls its last argument with a statement and each element of its second. */
    public static boolean bindsEach(String method) {
        return method.equals("batchUpdate");
    }

    /** Whether a library's method runs its statement once for each set of values. */
    public static boolean runsBatch(String method) {
        return method.startsWith("batch") || method.endsWith("Batch");
    }

    /** Whether the method returns all or one of its receiver's rows. */
    public static boolean unwraps(String method) {
        return UNWRAP.contains(method);
    }

    /** Whether a step of a stream adds no rows. {@code arguments} are method names, such as {@code toList}. */
    public static boolean keepsRows(String method, List<String> arguments) {
        return method.equals("filter")
                || (method.equals("collect")
                        && arguments.stream().allMatch(each -> each.matches("to(Unmodifiable)?(List|Set)")));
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
