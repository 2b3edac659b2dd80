package dev.fencing.java.libraries;

import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** The types and methods of jOOQ's records, which can store themselves. */
public final class UpdatableRecords {
    /** The type of a record of any table. */
    public static final String ANY = "org.jooq.UpdatableRecord";

    public static final String PACKAGE = "org.jooq.";

    public static final List<String> BASES =
            List.of(ANY, "org.jooq.impl.UpdatableRecordImpl", "org.jooq.TableRecord", "org.jooq.impl.TableRecordImpl");

    private static final Pattern RETURNS_SAME = Pattern.compile("copy|original|with|(set|value)\\w+");

    private UpdatableRecords() {}

    /** Whether a class has a name that the generator gives. */
    public static boolean isGenerated(String type) {
        return Jooq.isGenerated(type);
    }

    /** Returns how a method of a {@code DSLContext} writes records or a table with generated SQL. */
    public static List<Operation> writesOfContext(String method) {
        return Jooq.onContext(method).stream()
                .filter(each -> each instanceof Operation.WritesEntity || each instanceof Operation.WritesTable)
                .toList();
    }

    /** Whether a method of a record returns that record or a copy of it. */
    public static boolean returnsSame(String method) {
        return RETURNS_SAME.matcher(method).matches();
    }

    /** Whether a type may be a record of any table. */
    public static boolean isAny(String type) {
        // Inference gives up at the bound of a type variable, although the record that is stored has a table.
        return BASES.contains(type) || type.equals("org.jooq.Record");
    }

    /** Whether no other library has a method of this name, so that it identifies a context of unknown type. */
    public static boolean identifiesContext(String method) {
        return Set.of("loadInto", "mergeInto", "batchStore").contains(method);
    }
}
