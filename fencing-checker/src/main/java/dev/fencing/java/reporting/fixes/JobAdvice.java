package dev.fencing.java.reporting.fixes;

import dev.fencing.finding.Fix;
import dev.fencing.finding.SetUpStep;
import dev.fencing.java.jobs.execution.Components;
import dev.fencing.java.jobs.execution.DeclaredTransactions;
import dev.fencing.java.jobs.execution.FencedJobMethods;
import dev.fencing.java.jobs.execution.JobCode;
import dev.fencing.java.jobs.execution.SpringPresence;
import dev.fencing.java.libraries.BackgroundWork;
import dev.fencing.java.libraries.FencingRuntime;
import dev.fencing.java.libraries.Frameworks;
import dev.fencing.java.libraries.KotlinLibrary;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.FrameworkCalls;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.program.resolve.TypeScope;
import dev.fencing.java.syntax.tree.Annotation;
import dev.fencing.java.syntax.tree.Parameter;
import dev.fencing.java.values.Callee;
import dev.fencing.sql.tables.FencedTable;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Writes the {@code @FencedJob} that a fix suggests, and says what that changes about who runs the work. */
public record JobAdvice(CallGraph graph) {

    /** A lease changes who runs some work, and when. So its settings depend on the kind of work. */
    public enum Work {
        /** It comes again, so a run may be skipped. */
        TIMER,
        /** A message, a call at startup or the like, whose work no other run does. */
        CALL,
        /** A call that other code hands to another thread. */
        TASK
    }

    static final String WITHOUT_SPRING = "Take a lease with NamedLeases.runIfFree, and do the work inside"
            + " FencingDataSource.runFenced, on connections of that FencingDataSource. @FencedJob does nothing without"
            + " Spring; see 'explain runtime'.";

    /** The expression that gives a {@code @FencedJob} its epoch. */
    public static final String CURRENT_EPOCH = "CurrentJob.execution().orElseThrow().token().epoch()";

    private static final String NO_OVERLAP = " Its runs then never overlap.";
    private static final String ONCE_PER_PERIOD = " For one run per period, add minInterval.";
    private static final String ONCE_PER_TICK = " Only one instance runs each tick.";
    private static final String ON_EACH_INSTANCE =
            " Work that each instance must do needs @NonJobWriter with background = true instead.";
    private static final String IN_TURNS = " All calls then take turns.";
    private static final String LOST = " One that waits longer than maxWait is lost.";
    private static final String THROWS = " One that waits longer than maxWait throws.";
    private static final String WITHOUT_KEY =
            " All calls then take turns, unless the name ends with the rows' key, as in -#{#id}.";
    private static final String READ_AGAIN = " Pass it only ids, or it can store stale values.";

    /** Returns how a timer, a listener or an asynchronous method without a claim gets an epoch. */
    public Fix takeLease(Member start) {
        if (SpringPresence.of(graph).isAbsent(start)) {
            return Fix.of("Take a lease with NamedLeases.runIfFree, and pass execution.token().epoch().");
        }
        return Fix.shared(annotate(start, workOf(start)))
                .then(Fix.of("As its epoch, pass " + CURRENT_EPOCH + "."))
                .needing(setUp(SetUpStep.LEASE_TABLE_WITHOUT_GUARDS));
    }

    /** Returns what the first job that writes a table may lack. The front ends know more, and remove steps. */
    Set<SetUpStep> setUp(FencedTable table) {
        return setUp(table.requestsMayWrite() ? SetUpStep.LEASE_TABLE : SetUpStep.LEASE_TABLE_WITHOUT_GUARDS);
    }

    Set<SetUpStep> setUp(SetUpStep ofTable) {
        if (graph.inFilesWith("FencedJob").anyMatch(new FencedJobMethods(graph)::isJob)) {
            return Set.of();
        }
        Set<SetUpStep> steps = EnumSet.of(ofTable);
        if (!graph.module().classPath().exists(FencingRuntime.JOBS)) {
            steps.add(SetUpStep.RUNTIME);
        }
        return steps;
    }

    boolean isTimer(Member member) {
        return JobCode.of(graph.module()).calledAs(member).equals(Optional.of(JobCode.Kind.SCHEDULED));
    }

    Work workOf(Member member) {
        if (isTimer(member)) {
            return Work.TIMER;
        }
        return new PathMessages(graph).isAsynchronous(member) ? Work.TASK : Work.CALL;
    }

    /** Returns the step that gives a method its lease, and what that changes. */
    String annotate(Member member, Work work) {
        String name = member.sourceName();
        List<String> heirs = heirsOfTimer(member);
        if (heirs.size() > 1) {
            return "Move the schedule of " + name + " to a method in each of its beans, or they would skip each other."
                    + " Give each a name of its own, as in "
                    + annotation(names().forHeir(heirs.get(0), member), "") + "." + NO_OVERLAP;
        }
        String annotation = annotation(member, work) + "." + consequence(member, work);
        if (hasDeferredResult(member)
                || graph.module().hasSupertype(member.className(), BackgroundWork::refusesProxy)) {
            return "Move the work of " + name + " to a void method of another bean with " + annotation;
        }
        // After a commit, the finished transaction is still bound to the thread, and no job can start in it.
        boolean followsCommit = FrameworkCalls.of(graph).runsAfterTransaction(member)
                && work != Work.TASK
                && new DeclaredTransactions(graph).of(member).isEmpty();
        return "Annotate " + name + " with " + (followsCommit ? HandOffAdvice.suspending(false) + " and " : "")
                + annotation;
    }

    /** Returns the beans that have a timer from one declaration, unless they share its lock already. */
    private List<String> heirsOfTimer(Member member) {
        if (!isTimer(member) || waits(member, Work.TIMER) || names().isShared(member)) {
            return List.of();
        }
        Callee method = graph.module().methods().callee(member);
        return graph.withSubtypes(member.className())
                .filter(type -> Components.of(graph).contains(type)
                        && graph.module().type(type).filter(Known::isAbstract).isEmpty()
                        && graph.selected(type, method).contains(member))
                .sorted()
                .toList();
    }

    /** Returns the annotation for a method that the user has yet to write, and what it changes. */
    String forNewMethod(String lease, Work work) {
        return switch (work) {
            case TIMER -> annotation(lease, "") + "." + NO_OVERLAP + ONCE_PER_PERIOD + ON_EACH_INSTANCE;
            case CALL -> annotation(lease, "WAIT") + "." + IN_TURNS + THROWS;
            case TASK -> annotation(lease, waiting(true)) + "." + WITHOUT_KEY + LOST + READ_AGAIN;
        };
    }

    /** Returns the step that keeps a method's lease and transaction, and skips a call as before. */
    public String replaceRunIfFree(Member member) {
        return "replace runIfFree with @FencedJob on the method. Keep the name, and set transactions = EACH"
                + (takesData(member) ? " and ifTaken = SKIP." : ".");
    }

    private String annotation(Member member, Work work) {
        // A skipped run has no result to return.
        String ifTaken = waits(member, work)
                ? waiting(isTask(member, work))
                : member.method().isVoid() ? "" : "THROW";
        return annotation(names().forMethod(member, work), ifTaken);
    }

    /** The default wait is little more than a minute, which one slow task would use up. */
    private static String waiting(boolean isTask) {
        return isTask ? "WAIT, maxWait = \"1h\"" : "WAIT";
    }

    private String consequence(Member member, Work work) {
        if (waits(member, work)) {
            return turns(member)
                    + afterLongWait(member, work)
                    + (work == Work.TASK && takesData(member) ? READ_AGAIN : "");
        } else if (!member.method().isVoid()) {
            return " An overlapping call then throws.";
        }
        if (!names().partners(member).isEmpty()) {
            // A minimum interval would drop the runs of the other methods.
            return " As under its lock, it is skipped while another method has this name.";
        }
        String overlap = isTimer(member) && !graph.callers(member).isEmpty()
                ? " Overlapping calls are then skipped, even that of a request or another job, which returns normally."
                : NO_OVERLAP;
        return overlap + (hasOnlyCronTimers(member) ? ONCE_PER_TICK : ONCE_PER_PERIOD) + ON_EACH_INSTANCE;
    }

    private String turns(Member member) {
        if (!names().key(member).isEmpty()) {
            return " Calls with one key then take turns.";
        }
        return takesData(member) && !names().isShared(member) ? WITHOUT_KEY : IN_TURNS;
    }

    /** The call throws, but the exception of a task, or of a listener after the commit, only reaches the log. */
    private String afterLongWait(Member member, Work work) {
        if (isTask(member, work) || FrameworkCalls.of(graph).runsAfterTransaction(member)) {
            return LOST;
        }
        return isRedelivered(member) ? "" : THROWS;
    }

    /** An asynchronous method with {@code @SchedulerLock} counts as a timer, but it is a task too. */
    private boolean isTask(Member member, Work work) {
        return work == Work.TASK || new PathMessages(graph).isAsynchronous(member);
    }

    /** Whether a broker calls the method, and calls it again if it throws. */
    boolean isRedelivered(Member member) {
        return JobCode.of(graph.module()).calledAs(member).equals(Optional.of(JobCode.Kind.LISTENER))
                && workOf(member) == Work.CALL;
    }

    private LeaseNames names() {
        return LeaseNames.of(graph);
    }

    /** The runtime knows the ticks of Spring's cron timers. Other timers fire at other times on each instance. */
    private boolean hasOnlyCronTimers(Member member) {
        List<Annotation> timers = graph.withOverridden(member)
                .flatMap(each -> each.method().annotations().stream())
                .filter(each -> each.is("Scheduled"))
                .toList();
        return !timers.isEmpty()
                && timers.stream().allMatch(each -> each.value("cron").isPresent());
    }

    private boolean waits(Member member, Work work) {
        return work != Work.TIMER || takesData(member);
    }

    /** Whether the method returns a future, a stream or the like, which a job may not. */
    public boolean hasDeferredResult(Member member) {
        String result = graph.module().resultOf(member);
        return Stream.concat(Stream.of(result), graph.module().withSupertypes(result).stream())
                .filter(type -> graph.module().type(type).isEmpty())
                .anyMatch(Frameworks::isDeferredResult);
    }

    /** Whether the method's calls can differ in their work. */
    public boolean takesData(Member member) {
        return member.method().parameters().stream().anyMatch(parameter -> isData(parameter, member));
    }

    /** Returns the end of a name that tells the method's calls apart, if its arguments select the written rows. */
    public Optional<String> nameSuffix(Member member) {
        return Optional.of(names().key(member)).filter(key -> !key.isEmpty());
    }

    /** Follows the runtime's rule, which sees the erased type. {@code DeclarationsAgreeTest} compares the two. */
    private boolean isData(Parameter parameter, Member member) {
        String type = new TypeScope(graph.module(), member).resolve(parameter).name();
        if (parameter.many() && !type.endsWith("[]")) {
            type += "[]";
        }
        if (type.endsWith("[]")) {
            boolean isCommandLine = member.method().name().equals("run") && type.equals("java.lang.String[]");
            return !isCommandLine;
        }
        return !KotlinLibrary.isContinuation(type) && meanings(type, member).noneMatch(BackgroundWork::describesRun);
    }

    /** Without a class path, an unknown name may come from any wildcard import. The start has the last word on it. */
    private Stream<String> meanings(String type, Member member) {
        boolean isPrimitive = type.matches("[a-z]+");
        return isPrimitive || graph.module().type(type).isPresent()
                ? Stream.of(type)
                : graph.module().names(member.in().file()).possible(type);
    }

    private static String annotation(String name, String ifTaken) {
        return "@FencedJob(value = \"" + name + "\", transactions = FencedJob.Transactions.EACH"
                + (ifTaken.isEmpty() ? "" : ", ifTaken = FencedJob.IfTaken." + ifTaken) + ")";
    }
}
