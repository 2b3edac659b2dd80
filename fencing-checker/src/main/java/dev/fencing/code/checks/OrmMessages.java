package dev.fencing.code.checks;

import dev.fencing.code.calls.CallGraph;
import dev.fencing.code.entity.JobCode;
import dev.fencing.code.entity.JobMethods;
import dev.fencing.code.library.ThreadTransactions;
import dev.fencing.code.resolve.Member;
import dev.fencing.table.FencedTable;

/** The fixes for JPA findings. {@code JpaFixesTest} applies each of them and runs it on Hibernate. */
final class OrmMessages {

    static final String STAY =
            "Write on the job's own thread and with its injected EntityManager, without @Async or REQUIRES_NEW.";
    static final String MUTABLE = "Remove @Immutable, and change the entity in a fenced transaction.";
    static final String KEEP_EPOCH = "Remove the assignment. LockedLoad stores the claim's epoch.";

    private OrmMessages() {}

    static String useTransaction(FencedTable table, Member member) {
        return "Run it in a @FencedJob method, or in a private or @FencedWrite(\"" + table.name()
                + "\") method that one calls. If no job runs this code, annotate its class with @NonJobWriter: it goes on "
                + member.in().type().name() + ", which writes, not on the callers.";
    }

    /** The fix for a {@code @FencedJob} method that no proxy can intercept. */
    static String allowProxy(Member member, CallGraph graph) {
        return new JobMethods(graph).isLifecycleCallback(member)
                ? "To run a job at startup, use a @FencedJob method with @EventListener(ApplicationReadyEvent.class) instead."
                : "Make it a public instance method of a bean, and remove final from it and its class. A record is final.";
    }

    /** The fix for a method that a scheduler, broker or other framework calls. */
    static String annotateJob(Member member, CallGraph graph) {
        JobMethods jobs = new JobMethods(graph);
        if (jobs.isLifecycleCallback(member)) {
            return allowProxy(member, graph);
        } else if (graph.methodAnnotations(member).anyMatch(ThreadTransactions::isEventListener)) {
            // A job cannot start in the transaction of the event's publisher.
            return "Publish the event in a @FencedJob method, and receive it in a plain @EventListener with @FencedWrite."
                    + " If nothing publishes it in a transaction, annotate the listener with @FencedJob.";
        }
        // A skipped run would acknowledge its message, and has no result to return.
        boolean throwing = !member.method().isVoid()
                || JobCode.of(graph.module())
                        .of(member)
                        .filter(each -> each.kind() == JobCode.Kind.LISTENER)
                        .isPresent();
        return "Annotate the method with @FencedJob("
                + (throwing ? "value = \"name\", ifTaken = FencedJob.IfTaken.THROW" : "\"name\"") + ")."
                + (jobs.canBeProxied(member) ? "" : " " + allowProxy(member, graph));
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
