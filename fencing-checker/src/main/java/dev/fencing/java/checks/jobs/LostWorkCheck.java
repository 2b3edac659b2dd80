package dev.fencing.java.checks.jobs;

import dev.fencing.finding.FaultKind;
import dev.fencing.finding.Rule;
import dev.fencing.java.budget.Worklist;
import dev.fencing.java.flow.state.Problem;
import dev.fencing.java.libraries.Brokers;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.program.resolve.ProgramIndex.KnownField;
import dev.fencing.java.program.types.Usages;
import dev.fencing.java.reporting.fixes.JobAdvice;
import dev.fencing.java.syntax.scope.SourceText;
import dev.fencing.java.syntax.tree.Expression;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Reports a {@code @FencedJob} that can drop a call or a message whose work no other run does. */
final class LostWorkCheck {

    private static final String ACKNOWLEDGE_AFTERWARDS = "Move the work and @FencedJob to a method of another bean."
            + " Call that from the listener, and acknowledge after it has returned.";

    private final CallGraph graph;
    private @Nullable Set<Member> acknowledging;

    LostWorkCheck(CallGraph graph) {
        this.graph = graph;
    }

    Optional<Problem> check(JobSettings job) {
        Optional<Problem> dropped = droppedCall(job);
        // A job gets one finding, so a warning must not take the place of an error.
        return dropped.filter(each -> each.faultKind() == FaultKind.SEVERE)
                .or(() -> acknowledgement(job))
                .or(() -> dropped);
    }

    private Optional<Problem> droppedCall(JobSettings job) {
        if (!new JobAdvice(graph).takesData(job.member())) {
            return taskWithState(job).map(Problem::severe);
        }
        // A job with parameters and no ifTaken is invalid, which has its own finding.
        if (job.omitsIfTaken()) {
            return Optional.empty();
        }
        // Other callers may pass arguments that do not change the work, but a skipped message is acknowledged.
        return constantName(job)
                .or(() -> skippingListener(job))
                .map(problem -> job.isListener(graph) ? problem.severe() : problem);
    }

    /**
     * Whether a call may be dropped without the user having asked for that. A job that states SKIP or STAND_BY has
     * accepted it. One that omits ifTaken, or waits and has a minInterval, has not.
     */
    private static boolean skipsUnasked(JobSettings job) {
        return job.maySkip() && (job.omitsIfTaken() || !job.skipsAtOnce());
    }

    private Optional<Problem> acknowledgement(JobSettings job) {
        Member member = job.member();
        boolean takesHandle = member.method().parameters().stream()
                .anyMatch(each -> Brokers.isHandle(graph.module().qualified(each.type(), member.in())));
        if (!job.keepsTransactions() && (takesHandle || acknowledging().contains(member))) {
            return problem(
                    job,
                    "acknowledges its message by hand before its transaction commits, so a crash in between loses the"
                            + " message.",
                    ACKNOWLEDGE_AFTERWARDS);
        }
        return takesHandle && job.maySkip()
                ? problem(
                        job,
                        "acknowledges its message by hand and a skipped call does not, so a duplicate can stall the"
                                + " consumer.",
                        ACKNOWLEDGE_AFTERWARDS)
                : Optional.empty();
    }

    private Optional<Problem> constantName(JobSettings job) {
        return job.text("value")
                .filter(name -> skipsUnasked(job) && !name.contains("#{"))
                .flatMap(name -> problem(
                        job,
                        "has parameters and a constant name, so a call can be skipped because of a run with other"
                                + " arguments.",
                        rename(job, name)));
    }

    /** The fields that a caller sets in a prototype bean are the arguments of its job. */
    private Optional<Problem> taskWithState(JobSettings job) {
        Known task = job.member().in();
        if (!skipsUnasked(job)
                || job.text("value").filter(name -> !name.contains("#{")).isEmpty()
                || !isPrototype(task)) {
            return Optional.empty();
        }
        for (KnownField field : task.fields().toList()) {
            for (Mention write : new Usages(graph.module()).writes(field)) {
                Member setter = write.member();
                if (!setter.isConstructor()
                        && !setter.method().parameters().isEmpty()
                        && graph.callers(setter).stream()
                                .anyMatch(site -> !site.caller().in().isSame(task))) {
                    return problem(
                            job,
                            "has one name for all objects of its prototype bean, so a call can be skipped because of a run with another '"
                                    + field.field().name() + "'.",
                            "Set ifTaken = FencedJob.IfTaken.WAIT without a minInterval. All calls then take turns.");
                }
            }
        }
        return Optional.empty();
    }

    private static boolean isPrototype(Known bean) {
        return bean.type().annotations().stream()
                .anyMatch(each -> each.is("Scope")
                        && SourceText.compact(bean.file(), each.span())
                                .matches(".*(?:\"prototype\"|SCOPE_PROTOTYPE).*"));
    }

    private String rename(JobSettings job, String name) {
        String wait = "ifTaken = FencedJob.IfTaken.WAIT";
        return new JobAdvice(graph)
                .nameSuffix(job.member())
                // A second call for the same row has other work, so it must not be skipped either.
                .map(suffix -> "Name the job \"" + name + suffix + "\", and set " + wait
                        + " without a minInterval. Calls with one key then take turns." + JobNameCheck.RENAMING)
                .orElse("Set " + wait + " without a minInterval. All calls then take turns.");
    }

    private Optional<Problem> skippingListener(JobSettings job) {
        return job.skipsAtOnce() && job.isListener(graph)
                ? problem(
                        job,
                        "is a listener with ifTaken = " + job.ifTaken() + ", so a redelivered message is acknowledged"
                                + " while its first consumer may still fail.",
                        "Set ifTaken = FencedJob.IfTaken.WAIT.")
                : Optional.empty();
    }

    /** Returns the members that acknowledge, themselves or through their callees. The search starts at those calls. */
    private Set<Member> acknowledging() {
        if (acknowledging == null) {
            acknowledging = Worklist.closure(
                    graph.calling(Brokers::mayAcknowledge)
                            .filter(each -> acknowledges(graph.body(each)))
                            .toList(),
                    next -> graph.callers(next).stream().map(CallGraph.Site::caller));
        }
        return acknowledging;
    }

    /** An anonymous class may be a synchronization that acknowledges after the commit. */
    private static boolean acknowledges(TypedBody body) {
        return body.syntax().calls().stream()
                .anyMatch(call -> Brokers.mayAcknowledge(call.name())
                        && Brokers.acknowledges(body.owner(call), call.name())
                        && body.syntax()
                                .enclosingClosure(call)
                                .filter(Expression.New.class::isInstance)
                                .isEmpty());
    }

    private static Optional<Problem> problem(JobSettings job, String message, String fix) {
        return Optional.of(new Problem(
                Rule.LostWork, job.span(), "The @FencedJob " + job.member().sourceName() + " " + message, fix));
    }
}
