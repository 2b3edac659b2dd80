package dev.fencing.java.reporting.fixes;

import dev.fencing.java.program.resolve.Member;
import dev.fencing.sql.tables.FencedTable;

/** The fixes for a Java migration of Flyway or Liquibase, which can be no job. */
public final class MigrationAdvice {

    static final String REMOVE_JOB = "A migration has no Spring proxy, so remove @FencedJob.";

    private MigrationAdvice() {}

    /** Returns the fix for a migration's write of a table. */
    public static String allow(Member migration, FencedTable table) {
        String reason = table.hasEpochColumn()
                ? "A migration has no fencing token, and must leave " + table.epochColumn() + " unchanged."
                : "A migration cannot take a lease.";
        return reason + " Stop the workers that write " + table.name() + " while it runs, and annotate "
                + migration.in().type().name() + " with @UnfencedWriteAllowed(tables = "
                + PathMessages.language(migration).array("\"" + table.name() + "\"") + ", reason = \"…\").";
    }
}
