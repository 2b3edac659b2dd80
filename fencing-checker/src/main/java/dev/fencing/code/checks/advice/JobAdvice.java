package dev.fencing.code.checks.advice;

import dev.fencing.code.calls.CallGraph;
import dev.fencing.code.execution.FencedJobMethods;
import dev.fencing.code.execution.JobCode;
import dev.fencing.code.execution.SpringPresence;
import dev.fencing.code.library.BackgroundWork;
import dev.fencing.code.library.Frameworks;
import dev.fencing.code.library.KotlinLibrary;
import dev.fencing.code.resolve.Member;
import dev.fencing.code.resolve.Names;
import dev.fencing.code.tree.Parameter;
import dev.fencing.code.tree.Trees;
import dev.fencing.rule.message.Language;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Writes the {@code @FencedJob} that a fix suggests, and says what that changes about who runs the work. */
public record JobAdvice(CallGraph graph) {

    static final String WITHOUT_SPRING = "Take a lease with NamedLeases.runIfFree, and do the work inside"
            + " FencingDataSource.runFenced, on connections of that FencingDataSource. @FencedJob does nothing without"
            + " Spring. For examples, see the explain pages 'runtime' and 'quarkus-and-micronaut'.";

    /** The expression that gives a {@code @FencedJob} its epoch. */
    public static final String CURRENT_EPOCH = "CurrentJob.execution().orElseThrow().token().epoch()";

    static final String ONE_INSTANCE = " Only one instance then runs it.";
    static final String ALL_CONSUMERS = " All consumers then take turns.";
    static final String ALL_CALLS = " All calls then take turns.";

    private static final String SET_UP =
            "Your first @FencedJob needs fencing-runtime-core, fencing.runtime.shared-counter=job_epoch, and the lease table from mvn fencing:migration -Dfencing.guardMode=none.";

    /** Returns how a timer, a listener or an asynchronous method without a claim gets an epoch. */
    public String takeLease(Member start) {
        if (SpringPresence.of(graph).isAbsent(start)) {
            return "Take a lease with NamedLeases.runIfFree, and pass execution.token().epoch().";
        }
        return "Annotate " + PathMessages.name(start) + " with " + annotation(start) + ", and pass " + CURRENT_EPOCH
                + "." + changeResult(start) + consequence(start)
                + (new PathMessages(graph).isAsynchronous(start) && takesData(start) ? HandOffAdvice.READ_AGAIN : "")
                + setUp();
    }

    /** Returns what a program without a fenced job lacks, on a new line. */
    String setUp() {
        return hasFencedJob() ? "" : "\n" + SET_UP;
    }

    /** The same for {@code Fence.TRANSACTION}. Without {@code requestsMayWrite}, the goal would also add guards. */
    String setUpForTransaction(boolean requestsMayWrite) {
        String text = "\nAdd fencing-runtime-core. Run mvn fencing:migration%s, or without migrations set"
                + " fencing.runtime.create-lease-table=true.";
        return hasFencedJob() ? "" : text.formatted(requestsMayWrite ? "" : " -Dfencing.guardMode=none");
    }

    boolean hasFencedJob() {
        return graph.inFilesWith("FencedJob").anyMatch(new FencedJobMethods(graph)::isJob);
    }

    /** Returns the step that gives a method its lease, and what that changes. */
    String annotate(Member member) {
        return "Annotate " + PathMessages.name(member) + " with " + annotation(member) + "." + changeResult(member)
                + consequence(member);
    }

    /** Returns the annotation for the method itself. */
    String annotation(Member member) {
        // A skipped run has no result to return.
        String ifTaken = waits(member) ? "WAIT" : member.method().isVoid() ? "" : "THROW";
        return annotation(lease(member) + key(member), ifTaken);
    }

    /** Returns what that annotation changes, after a space. */
    String consequence(Member member) {
        if (!key(member).isEmpty()) {
            return " Calls with one key then take turns.";
        } else if (waits(member)) {
            return listens(member) ? ALL_CONSUMERS : ALL_CALLS;
        } else if (!member.method().isVoid()) {
            return " An overlapping call then throws.";
        }
        return Initiators.of(graph).isCalledByRequest(member)
                ? " Overlapping calls are then skipped, even that of a request, which still answers with success."
                : ONE_INSTANCE;
    }

    /** Returns the alternative for work that a lease may harm, on a new line. It needs {@code Fence.TRANSACTION}. */
    String withoutLease(Member member, List<String> tables) {
        boolean onlyInserts = listens(member) && LeaseKeys.of(graph).onlyInserts(member);
        // Waiting loses no work, so an exemption is worth its risk only if nothing can be overwritten.
        if (waits(member) && !onlyInserts) {
            return "";
        }
        String reason = onlyInserts
                ? "because it only inserts"
                : "if each instance must run it, as for data in memory or SKIP LOCKED";
        return "\nOr, " + reason + ", give " + PathMessages.name(member) + " "
                + PathMessages.language(member).nonJobWriter(tables, true)
                + "." + WriterAdvice.effect(true) + " A stale run can then write; see 'explain scheduled-jobs'.";
    }

    /** Whether a skipped call would lose work that no other run does, such as a message or a task. */
    private boolean waits(Member member) {
        // A prototype bean has its arguments in its fields.
        boolean isTask = JobCode.of(graph.module()).calledAs(member).isEmpty()
                && (new PathMessages(graph).isAsynchronous(member)
                        || Trees.hasAnnotation(member.in().type().annotations(), "Scope"));
        return takesData(member) || listens(member) || isTask;
    }

    private boolean listens(Member member) {
        return JobCode.of(graph.module()).calledAs(member).equals(Optional.of(JobCode.Kind.LISTENER));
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

    /** Returns an annotation with which all calls take turns, and none is skipped. */
    String takingTurns(Member member) {
        return annotation(lease(member), "WAIT");
    }

    /** Returns the annotation for a method that the user has yet to write, and that does all of the member's work. */
    String forLauncher(Member member) {
        return annotation(lease(member), "");
    }

    /** Returns the fix for a loop or a callback, which cannot have the annotation itself. */
    String moveOneUnit(Member member) {
        String move = "Move one unit of the work to a method of another bean with ";
        return graph.body(member).syntax().calls().stream().anyMatch(call -> BackgroundWork.takesItem(call.name()))
                ? move + takingTurns(member) + "." + ALL_CALLS
                : move + forLauncher(member) + "." + ONE_INSTANCE
                        + " If each call has work of its own, add ifTaken = FencedJob.IfTaken.WAIT.";
    }

    /** Whether the method returns a future, a stream or the like, which a job may not. */
    public boolean hasDeferredResult(Member member) {
        String result = graph.module().resultOf(member);
        return Stream.concat(Stream.of(result), graph.module().withSupertypes(result).stream())
                .filter(type -> graph.module().type(type).isEmpty())
                .anyMatch(Frameworks::isDeferredResult);
    }

    /** Returns what else must change before the method can have the annotation, as a sentence after a space. */
    String changeResult(Member member) {
        return hasDeferredResult(member) ? " Finish the work in that method, and let it return void." : "";
    }

    /** Whether the method's calls can differ in their work. */
    public boolean takesData(Member member) {
        return member.method().parameters().stream().anyMatch(parameter -> isData(parameter, member));
    }

    /** Returns the end of a name that tells the method's calls apart, if its arguments select the written rows. */
    public Optional<String> nameSuffix(Member member) {
        return Optional.of(key(member)).filter(key -> !key.isEmpty());
    }

    private boolean isData(Parameter parameter, Member member) {
        String type = graph.module().qualified(parameter.type(), member.in());
        boolean isCommandLine = member.method().name().equals("run")
                && (parameter.many() || type.endsWith("[]"))
                && Names.simple(type).startsWith("String");
        return !isCommandLine && !BackgroundWork.describesRun(type) && !KotlinLibrary.isContinuation(type);
    }

    private String lease(Member member) {
        return lockName(member)
                .orElseGet(() -> Names.snakeCase(PathMessages.name(member).replace(".", "_"))
                        .replace('_', '-'));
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
