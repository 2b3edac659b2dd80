package dev.fencing.java.libraries;

import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The writes of Exposed, before and since its version 1. Many functions are inlined, and leave only a statement object.
 */
public final class Exposed {

    public static final String PACKAGE = "org.jetbrains.exposed.";

    private static final Pattern FUNCTION =
            Pattern.compile("(?i)(?:batch)?(?:insert|update|upsert|replace|delete|merge).*");
    private static final Pattern STATEMENT =
            Pattern.compile(".*(?:Insert|Update|Upsert|Replace|Delete|Merge)\\w*Statement");

    private Exposed() {}

    public static boolean has(String type) {
        return type.startsWith(PACKAGE);
    }

    public static boolean isTable(String type) {
        return has(type) && type.endsWith("Table");
    }

    public static boolean isColumnSet(String type) {
        return isTable(type) || (has(type) && type.endsWith("ColumnSet"));
    }

    /** Whether a type is the base class of an entity, or of the companion that loads and creates it. */
    public static boolean isEntity(String type) {
        return has(type) && (type.endsWith("Entity") || type.endsWith("EntityClass"));
    }

    /** Returns the position of the argument whose table a method writes. */
    public static Optional<Integer> writtenArgument(String type, String method) {
        if (!has(type)) {
            return Optional.empty();
        } else if (type.endsWith("DeleteStatement.Companion")) {
            return Optional.of(1);
        }
        boolean writes = method.equals("<init>")
                ? STATEMENT.matcher(type).matches()
                : type.endsWith("SchemaUtils")
                        ? method.equals("drop")
                        : (type.endsWith("QueriesKt") || type.contains(".StatementBuilder"))
                                && FUNCTION.matcher(method).matches();
        return writes ? Optional.of(0) : Optional.empty();
    }

    /** Whether a method writes the table of its receiver. {@code new} is a keyword in Java, so it has an underscore. */
    public static boolean writesReceiver(String type, String method) {
        return isEntity(type)
                && Set.of("new_", "delete", "setValue", "forceUpdateEntity").contains(method);
    }

    /** Whether a method replaces the rows of the table between two entities. */
    public static boolean writesLink(String type, String method) {
        return has(type) && type.endsWith("InnerTableLink") && method.equals("setValue");
    }

    /** Returns the name of a table whose object gives none. */
    public static String defaultName(String simpleName) {
        return simpleName.replaceFirst("(?<=.)Table$", "");
    }

    /** Suspended transactions choose their own dispatcher, and hooks run later. */
    public static boolean runsInPlace(String type) {
        return has(type) && !type.contains("Suspended") && !type.contains("EntityHook") && !type.contains(".r2dbc.");
    }
}
