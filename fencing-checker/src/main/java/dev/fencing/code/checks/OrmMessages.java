package dev.fencing.code.checks;

import dev.fencing.table.FencedTable;

/** The fixes for JPA findings. {@code JpaFixesTest} applies each of them and runs it on Hibernate. */
final class OrmMessages {

    static final String STAY =
            "Write on the job's own thread and with its injected EntityManager, without @Async or REQUIRES_NEW.";
    static final String MUTABLE = "Remove @Immutable, and change the entity in a fenced transaction.";
    static final String KEEP_EPOCH = "Remove the assignment. LockedLoad stores the claim's epoch.";

    private OrmMessages() {}

    static String useTransaction(FencedTable table) {
        return "Run it in FencedJobs.runIfFree: in the callback, or in a private or @FencedWrite(\"" + table.name()
                + "\") method that the callback calls. If no job runs this code, annotate its class with @NonJobWriter.";
    }

    static String useLockedLoad(FencedTable table) {
        return "Load the entity with LockedLoad in a fenced transaction"
                + (table.comparison() == FencedTable.Comparison.STRICT ? " and declare the table REENTRANT" : "")
                + ", or declare the table with fence = Fence.TRANSACTION. If no job runs this code, annotate its class with @NonJobWriter.";
    }

    static String mapEpoch(FencedTable table) {
        return "Map " + table.epochColumn()
                + " with @Column(insertable = false) and @ColumnTransformer(write = \"GREATEST(" + table.epochColumn()
                + ", ?)\").";
    }

    static String markMethod(FencedTable table) {
        return "Annotate the method with @FencedWrite(\"" + table.name() + "\"). Its callers are then checked.";
    }
}
