package dev.fencing.java.reporting.fixes;

import dev.fencing.finding.Fix;
import dev.fencing.java.jobs.execution.EntryPoints;
import dev.fencing.java.jobs.execution.HandlerMethods;
import dev.fencing.java.jobs.execution.JobCode;
import dev.fencing.java.jobs.execution.Links;
import dev.fencing.java.jobs.paths.Paths;
import dev.fencing.java.libraries.BackgroundWork;
import dev.fencing.java.libraries.ManagedEntities;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.FrameworkCalls;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.syntax.tree.Trees;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Writes the fixes for work that has left its job: a task, a listener, a fallback or an aspect. An exemption would pass
 * the check, and still let a superseded run write.
 */
public record HandOffAdvice(CallGraph graph) {

    private static final String CARRY =
            "as a Runnable or Callable through CurrentJob.carry(task) to an executor, and wait for all of them."
                    + " They still run in parallel, so first commit what they read or change.";

    /** Returns the annotation that suspends a caller's transaction, and keeps a method's own if it has one. */
    public static String suspending(boolean hasTransaction) {
        return "@Transactional(propagation = Propagation." + (hasTransaction ? "REQUIRES_NEW" : "NOT_SUPPORTED") + ")";
    }

    /** Returns how the jobs that call an asynchronous method keep its work. */
    Fix carryCalls(Member async) {
        // A listener that merely lost @Async might run after the commit, where its writes are not stored.
        String name = async.sourceName();
        String change = FrameworkCalls.of(graph).isListener(async)
                ? "Let the job call " + name + ", which is then no listener."
                : "Make " + name + " an ordinary method.";
        return Fix.shared(change + " In the @FencedJob, pass each call " + CARRY);
    }

    /** @param isCertain whether the callback is known to run on another thread */
    static Fix carryTasks(boolean isCertain) {
        return Fix.of((isCertain ? "In the @FencedJob" : "If it runs on another thread") + ", pass each task " + CARRY);
    }

    /**
     * Returns the jobs that run some code, if they are all timers or have a lease. Nothing else can wait for its tasks:
     * a request would answer late, and a listener would handle one message at a time.
     */
    Optional<List<Member>> waitingJobs(Member start) {
        Links links = Links.of(graph);
        Predicate<Member> isJob = each -> EntryPoints.of(graph).isJob(each) || new JobAdvice(graph).isTimer(each);
        List<Member> jobs = new ArrayList<>();
        for (Member member : links.above(Stream.of(start), isJob.negate())) {
            if (isJob.test(member)) {
                jobs.add(member);
            } else if (links.to(member).isEmpty() || HandlerMethods.of(graph).contains(member)) {
                return Optional.empty();
            }
        }
        jobs.sort(Paths.MEMBER_ORDER);
        return jobs.isEmpty() ? Optional.empty() : Optional.of(jobs);
    }

    /** Returns the fix for an entry point that a framework may run on behalf of a job. */
    Optional<String> forEntryPoint(Member member) {
        String condition = "If a job triggers " + member.sourceName() + ", ";
        String reason = " An exemption or a second lease would let a stale job write.";
        if (isTriggered(member) || (FrameworkCalls.of(graph).isListener(member) && isBelowJob(Stream.of(member)))) {
            return Optional.of(condition + "move this write into that job." + reason);
        }
        // A framework may run any bean that is a Runnable, so carrying that bean would leave the finding.
        boolean isTask = EntryPoints.of(graph).isCallback(member)
                ? isBelowJob(Stream.concat(Stream.of(member), Links.of(graph).holding(member)))
                : JobCode.of(graph.module()).isTask(member);
        String carry =
                "move its work to an ordinary method, call that through CurrentJob.carry(task), and wait for it.";
        return isTask ? Optional.of(condition + carry + reason) : Optional.empty();
    }

    /** Whether a framework runs a method as a side effect of other code, without an edge in the call graph. */
    private boolean isTriggered(Member member) {
        if (Trees.hasAnnotation(member.in().type().annotations(), "Aspect")
                || graph.methodAnnotations(member)
                        .anyMatch(each -> ManagedEntities.isWriteCallback(each) || each.equals("Subscribe"))) {
            return true;
        }
        Stream<String> fallbacks = member.in()
                .methods()
                .flatMap(each -> graph.annotations(each).stream())
                .flatMap(each -> graph.module().strings(each, BackgroundWork.FALLBACK, member.in()).stream());
        boolean isFallback = graph.methodAnnotations(member).anyMatch(BackgroundWork::isFallback)
                || fallbacks.anyMatch(member.method().name()::equals);
        return isFallback && isBelowJob(member.in().methods());
    }

    private boolean isBelowJob(Stream<Member> members) {
        return Links.of(graph).above(members).stream()
                .anyMatch(each -> EntryPoints.of(graph).isJob(each)
                        || JobCode.of(graph.module()).calledAs(each).isPresent());
    }
}
