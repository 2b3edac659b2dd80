package dev.fencing.sqlrules.message;

import dev.fencing.sql.writes.Write;

/** The names of the statement kinds in messages and reports. */
public final class WriteKindNames {

    private WriteKindNames() {}

    /** Whether the write is DDL, which fires no row trigger and commits implicitly on MySQL, Oracle and H2. */
    public static boolean isDdl(Write.ToTable write) {
        return (write instanceof Write.NeverFenced || write instanceof Write.Unreadable)
                && write.at().isAny(0, "TRUNCATE", "ALTER", "CREATE", "FLASHBACK");
    }

    public static String of(Write.ToTable write) {
        if (write instanceof Write.Update) {
            return "UPDATE";
        }
        if (write instanceof Write.Delete) {
            return "DELETE";
        }
        if (write instanceof Write.Insert insert) {
            return insert.onExisting() instanceof Write.OnExisting.Fails ? "INSERT" : "UPSERT";
        }
        if (write instanceof Write.Merge) {
            return "MERGE";
        }
        if (write instanceof Write.NeverFenced never) {
            return never.kind();
        }
        return "statement";
    }
}
