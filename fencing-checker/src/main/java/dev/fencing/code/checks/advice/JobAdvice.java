package dev.fencing.code.checks.advice;

import dev.fencing.code.calls.CallGraph;
import dev.fencing.code.execution.FencedJobMethods;
import dev.fencing.code.execution.SpringPresence;
import dev.fencing.code.library.BackgroundWork;
import dev.fencing.code.library.Containers;
import dev.fencing.code.library.Frameworks;
import dev.fencing.code.library.KotlinLibrary;
import dev.fencing.code.resolve.Member;
import dev.fencing.code.resolve.Names;
import dev.fencing.code.resolve.ProgramIndex;
import dev.fencing.code.tree.Parameter;
import dev.fencing.rule.message.Language;
import java.util.Optional;
import java.util.stream.Stream;

/** Writes the {@code @FencedJob} that a fix suggests, so that following the fix skips no call with work of its own. */
public record JobAdvice(CallGraph graph) {

    static final String WITHOUT_SPRING = "Take a lease with NamedLeases.runIfFree, and do the work inside"
            + " FencingDataSource.runFenced, on connections of that FencingDataSource. @FencedJob does nothing without"
            + " Spring. For examples, see the explain pages 'runtime' and 'quarkus-and-micronaut'.";

    /** The expression that gives a {@code @FencedJob} its epoch. */
    public static final String CURRENT_EPOCH = "CurrentJob.execution().orElseThrow().token().epoch()";

    private static final String SET_UP =
            "Your first @FencedJob needs fencing-runtime-core, fencing.runtime.shared-counter=job_epoch, and the lease table from mvn fencing:migration -Dfencing.guardMode=none.";

    /** Returns how a scheduled method or a listener without a claim gets an epoch. */
    public String takeLease(Member start, boolean isListener) {
        if (SpringPresence.of(graph).isAbsent(start)) {
            return "Take a lease with NamedLeases.runIfFree, and pass execution.token().epoch().";
        }
        return "Annotate " + PathMessages.name(start) + " with " + (isListener ? forListener(start) : annotation(start))
                + ", and pass " + CURRENT_EPOCH + "." + changeResult(start) + setUp();
    }

    /** Returns what a program without a fenced job lacks, on a new line. */
    String setUp() {
        return hasFencedJob() ? "" : "\n" + SET_UP;
    }

    boolean hasFencedJob() {
        return graph.inFilesWith("FencedJob").anyMatch(new FencedJobMethods(graph)::isJob);
    }

    /** Returns the annotation for the method itself. */
    String annotation(Member member) {
        // A skipped run has no result to return.
        String ifTaken = takesData(member) ? "WAIT" : member.method().isVoid() ? "" : "THROW";
        return annotation(
                lease(member)
                        + (isHandler(member) || lockName(member).isPresent()
                                ? ""
                                : nameSuffix(member).orElse("")),
                ifTaken);
    }

    /** A dispatcher passes its handlers an optional setting, and a name with a null in it fails the call. */
    private boolean isHandler(Member member) {
        return graph.overridden(member)
                .anyMatch(each -> BackgroundWork.isHandlerMethod(
                        each.in().type().name(), each.method().name()));
    }

    /** Returns the annotation for a listener, which must wait, because a skipped call acknowledges its message. */
    String forListener(Member member) {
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
                ? move + annotation(lease(member) + "-#{#item.id}", "WAIT") + ", where item is its parameter."
                : move + forLauncher(member)
                        + ". If each call has an item of its own, end the name with its id, such as -#{#item.id}.";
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

    /** Returns the end of a name that tells the method's calls apart, if a parameter identifies their work. */
    public Optional<String> nameSuffix(Member member) {
        return member.method().parameters().stream()
                .filter(parameter -> isData(parameter, member) && canName(parameter, member))
                .findFirst()
                .map(parameter -> "-#{#" + parameter.name() + (hasId(parameter, member) ? ".id" : "") + "}");
    }

    private boolean isData(Parameter parameter, Member member) {
        String type = graph.module().qualified(parameter.type(), member.in());
        boolean isCommandLine = member.method().name().equals("run")
                && (parameter.many() || type.endsWith("[]"))
                && Names.simple(type).startsWith("String");
        return !isCommandLine && !BackgroundWork.describesRun(type) && !KotlinLibrary.isContinuation(type);
    }

    /** A collection or an exception makes too long a name, and a callback has no value. */
    private boolean canName(Parameter parameter, Member member) {
        String type = graph.module().qualified(parameter.type(), member.in());
        return !parameter.many()
                && !Containers.isContainer(type)
                && !BackgroundWork.isCallback(type)
                && !graph.module().isThrown(type);
    }

    private boolean hasId(Parameter parameter, Member member) {
        ProgramIndex module = graph.module();
        String type = module.qualified(parameter.type(), member.in());
        return module.fieldSignature(type, "id").isPresent()
                || !graph.declared(type, "getId").isEmpty()
                || !graph.declared(type, "id").isEmpty();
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
