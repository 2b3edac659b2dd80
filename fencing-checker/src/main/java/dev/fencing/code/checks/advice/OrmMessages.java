package dev.fencing.code.checks.advice;

import dev.fencing.code.calls.CallGraph;
import dev.fencing.code.execution.FencedJobMethods;
import dev.fencing.code.execution.SpringPresence;
import dev.fencing.code.resolve.Member;
import dev.fencing.table.FencedTable;

/** The fixes for JPA findings. {@code JpaFixesTest} applies each of them and runs it on Hibernate. */
public final class OrmMessages {

    public static final String MUTABLE = "Remove @Immutable, and change the entity in a fenced transaction.";
    public static final String NATIVE_UPDATE =
            "Use a native query, such as @Query(nativeQuery = true) or createNativeQuery, with the names of the table and its columns."
                    + " With a JPQL update in a repository, the application fails to start.";

    public static final String KEEP_EPOCH = "Remove the assignment. LockedLoad stores the claim's epoch.";

    private OrmMessages() {}

    /** The fix for a {@code @FencedJob} method that no proxy can intercept. */
    public static String allowProxy(Member member, CallGraph graph) {
        if (SpringPresence.of(graph).isAbsent(member)) {
            return JobAdvice.WITHOUT_SPRING;
        }
        return new FencedJobMethods(graph).isLifecycleCallback(member)
                ? "To run a job at startup, use a @FencedJob method with "
                        + PathMessages.language(member).startupListener() + " instead."
                : "Make it a public instance method of a bean, and remove final from it and its class. A record is final.";
    }

    public static String useLockedLoad(FencedTable table) {
        return "Load the entity with LockedLoad in a fenced transaction"
                + (table.comparison() == FencedTable.Comparison.STRICT ? " and declare the table REENTRANT" : "")
                + ", or declare the table with fence = Fence.TRANSACTION. If no job runs this code, annotate its class with @NonJobWriter.";
    }

    public static String mapEpoch(FencedTable table) {
        return "Map " + table.epochColumn()
                + " with @Column(insertable = false) and @ColumnTransformer(write = \"GREATEST(" + table.epochColumn()
                + ", ?)\").";
    }

    public static String markMethod(FencedTable table) {
        return "Annotate the method with @FencedWrite(\"" + table.name() + "\"). Its callers are then checked.";
    }
}
