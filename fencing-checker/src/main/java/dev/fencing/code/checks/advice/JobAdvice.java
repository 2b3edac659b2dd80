package dev.fencing.code.checks.advice;

import dev.fencing.code.calls.CallGraph;
import dev.fencing.code.calls.FrameworkCalls;
import dev.fencing.code.execution.DeclaredTransactions;
import dev.fencing.code.execution.FencedJobMethods;
import dev.fencing.code.execution.JobCode;
import dev.fencing.code.execution.SpringPresence;
import dev.fencing.code.library.BackgroundWork;
import dev.fencing.code.library.FencingRuntime;
import dev.fencing.code.library.Frameworks;
import dev.fencing.code.library.KotlinLibrary;
import dev.fencing.code.resolve.Member;
import dev.fencing.code.resolve.Names;
import dev.fencing.code.resolve.TypeScope;
import dev.fencing.code.tree.Annotation;
import dev.fencing.code.tree.Parameter;
import dev.fencing.rule.Fix;
import dev.fencing.rule.SetUpStep;
import dev.fencing.rule.message.Language;
import dev.fencing.table.FencedTable;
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
    private static final String ON_EACH_INSTANCE = " Work that each instance must do needs background = true instead.";
    private static final String WITHOUT_KEY =
            " All calls then take turns, unless you end the name with the key of the written rows, as in -#{#id}.";
    private static final String READ_AGAIN =
            " Pass it only ids, and read the values again, or it can store stale ones.";

    /** Returns how a timer, a listener or an asynchronous method without a claim gets an epoch. */
    public Fix takeLease(Member start) {
        if (SpringPresence.of(graph).isAbsent(start)) {
            return Fix.of("Take a lease with NamedLeases.runIfFree, and pass execution.token().epoch().");
        }
        return Fix.shared(annotate(start, workOf(start)))
                .then(Fix.of("As its epoch, pass " + CURRENT_EPOCH + "."))
                .needing(setUp(SetUpStep.SHARED_COUNTER, SetUpStep.LEASE_TABLE_WITH_COUNTER));
    }

    /** Returns what the first job that writes a table may lack. The front ends know more, and remove steps. */
    Set<SetUpStep> setUp(FencedTable table) {
        if (table.hasEpochColumn()) {
            return setUp(SetUpStep.SHARED_COUNTER, SetUpStep.LEASE_TABLE_WITH_COUNTER);
        }
        return setUp(table.requestsMayWrite() ? SetUpStep.LEASE_TABLE : SetUpStep.LEASE_TABLE_WITHOUT_GUARDS);
    }

    Set<SetUpStep> setUp(SetUpStep... ofTable) {
        if (graph.inFilesWith("FencedJob").anyMatch(new FencedJobMethods(graph)::isJob)) {
            return Set.of();
        }
        Set<SetUpStep> steps = EnumSet.copyOf(List.of(ofTable));
        if (!graph.module().outside().exists(FencingRuntime.JOBS)) {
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
        String name = PathMessages.name(member);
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

    /** Returns the annotation for a method that the user has yet to write, and what it changes. */
    String forNewMethod(String lease, Work work) {
        return switch (work) {
            case TIMER -> annotation(lease, "") + "." + NO_OVERLAP + ONCE_PER_PERIOD + ON_EACH_INSTANCE;
            case CALL -> annotation(lease, "WAIT") + ". All calls then take turns.";
            case TASK -> annotation(lease + "-task", "WAIT") + "." + WITHOUT_KEY + READ_AGAIN;
        };
    }

    /** Returns the step that keeps a method's lease and transaction, and skips a call as before. */
    public String replaceRunIfFree(Member member) {
        return "replace runIfFree with @FencedJob on the method. Keep the name, and set transactions = EACH"
                + (takesData(member) ? " and ifTaken = SKIP." : ".");
    }

    private String annotation(Member member, Work work) {
        // A task that had the name of its caller's lease would wait for that caller.
        String name = lockName(member).orElseGet(() -> ownName(member) + (work == Work.TASK ? "-task" : ""));
        // A skipped run has no result to return.
        String ifTaken = waits(member, work) ? "WAIT" : member.method().isVoid() ? "" : "THROW";
        return annotation(name + key(member), ifTaken);
    }

    private String consequence(Member member, Work work) {
        if (takesData(member)) {
            return (key(member).isEmpty() ? WITHOUT_KEY : " Calls with one key then take turns.")
                    + (work == Work.TASK ? READ_AGAIN : "");
        } else if (waits(member, work)) {
            return " All calls then take turns, and one that has waited for maxWait throws.";
        } else if (!member.method().isVoid()) {
            return " An overlapping call then throws.";
        }
        String overlap = isTimer(member) && !graph.callers(member).isEmpty()
                ? " Overlapping calls are then skipped, even that of a request or another job, which returns normally."
                : NO_OVERLAP;
        return overlap + (hasOnlyCronTimers(member) ? ONCE_PER_TICK : ONCE_PER_PERIOD) + ON_EACH_INSTANCE;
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

    /** Returns the end of the lease's name, such as <code>-#{#id}</code>, or an empty text for a constant name. */
    private String key(Member member) {
        boolean hasKey =
                takesData(member) && !isHandler(member) && lockName(member).isEmpty();
        return hasKey ? LeaseKeys.of(graph).suffix(member) : "";
    }

    /** A dispatcher passes its handlers an optional setting, and a name with a null in it fails the call. */
    private boolean isHandler(Member member) {
        return graph.overridden(member)
                .anyMatch(each -> BackgroundWork.isHandlerMethod(
                        each.in().type().name(), each.method().name()));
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
        return Optional.of(key(member)).filter(key -> !key.isEmpty());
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

    /** Returns the name for a lease that covers all of a member's work. */
    String lease(Member member) {
        return lockName(member).orElseGet(() -> ownName(member));
    }

    static String ownName(Member member) {
        return Names.snakeCase(PathMessages.name(member).replace(".", "_")).replace('_', '-');
    }

    /** Methods that share a lock must share a lease, because jobs with different names do not fence each other. */
    private Optional<String> lockName(Member member) {
        return graph.withOverridden(member)
                .flatMap(method -> method.method().annotations().stream()
                        .filter(each -> BackgroundWork.isShedLock(Names.simple(each.type()))
                                && each.value("name").isPresent())
                        .map(lock -> graph.module().strings(lock, "name", method.in())))
                .findFirst()
                .map(names -> names.size() == 1
                        ? names.get(0).replace("\\", "\\\\").replace("\"", "\\\"")
                        : "<the name of its @SchedulerLock>")
                .map(name -> PathMessages.language(member) == Language.KOTLIN ? name.replace("$", "\\$") : name);
    }

    private static String annotation(String name, String ifTaken) {
        return "@FencedJob(value = \"" + name + "\", transactions = FencedJob.Transactions.EACH"
                + (ifTaken.isEmpty() ? "" : ", ifTaken = FencedJob.IfTaken." + ifTaken) + ")";
    }
}
