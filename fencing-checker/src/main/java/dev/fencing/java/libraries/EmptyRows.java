package dev.fencing.java.libraries;

import java.util.Set;
import java.util.regex.Pattern;

/**
 * What the libraries give for a statement that finds no row. Rejected writes, lost claims and failed claim checks are
 * all followed with this table.
 */
public final class EmptyRows {

    /** What a call returns for the rows of its statement. */
    public enum Rows {
        /** A list or an optional. */
        ALL,
        CURSOR,
        /** One row, or else it throws. */
        ONE,
        ONE_OR_NULL,
        UNKNOWN
    }

    /** What a method of an empty list, optional or stream returns. */
    public enum Answer {
        EMPTY,
        TRUE,
        FALSE,
        ZERO,
        ITS_ARGUMENT,
        UNKNOWN
    }

    private static final Set<String> REQUIRING_ROW =
            Set.of("orElseThrow", "single", "singleRow", "singleValue", "one", "first", "getFirst");

    private static final Set<String> KEEPING_ROWS = Set.of(
            "optional",
            "optionalValue",
            "list",
            "listOfRows",
            "set",
            "stream",
            "findFirst",
            "findAny",
            "findOne",
            "toList",
            "map",
            "mapTo");

    private static final Pattern HOLDS_ROWS =
            Pattern.compile("java\\.(util\\.(List|Set|Collection|Optional)|lang\\.Iterable)");

    private EmptyRows() {}

    /** {@code mapsEachRow} is whether the call has no callback that could return anything else. */
    public static Rows rowsOf(String method, boolean mapsEachRow) {
        if (method.startsWith("fetchSingle")
                || Set.of("queryForObject", "queryForMap", "getSingleResult").contains(method)) {
            return Rows.ONE;
        } else if (method.startsWith("fetchOne")
                || method.startsWith("fetchAny")
                || method.equals("uniqueResult")
                || method.equals("getSingleResultOrNull")) {
            return Rows.ONE_OR_NULL;
        } else if (method.equals("executeQuery") || method.equals("queryForRowSet")) {
            return Rows.CURSOR;
        }
        return method.matches(
                                "queryForList|getResult(List|Stream)|uniqueResultOptional|list|fetch(Into|Optional)?|map(To|ToMap)?")
                        || (method.equals("query") && mapsEachRow)
                ? Rows.ALL
                : Rows.UNKNOWN;
    }

    /** Whether a mapper or repository returns an empty object of this type if there is no row. */
    public static boolean holdsRows(String type) {
        return HOLDS_ROWS.matcher(type).matches();
    }

    /** Whether a method of a result throws if there is no row. */
    public static boolean requiresRow(String method) {
        return REQUIRING_ROW.contains(method);
    }

    /** Whether a method only converts or collects rows, so that an empty result stays empty. */
    public static boolean staysEmpty(String method) {
        return KEEPING_ROWS.contains(method);
    }

    public static Answer answer(String method) {
        return switch (method) {
            case "isEmpty" -> Answer.TRUE;
            case "isPresent", "isNotEmpty" -> Answer.FALSE;
            case "size" -> Answer.ZERO;
            case "orElse" -> Answer.ITS_ARGUMENT;
            case "filter", "flatMap", "iterator" -> Answer.EMPTY;
            default -> staysEmpty(method) ? Answer.EMPTY : Answer.UNKNOWN;
        };
    }
}
