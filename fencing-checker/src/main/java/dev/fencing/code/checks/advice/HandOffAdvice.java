package dev.fencing.code.checks.advice;

import dev.fencing.code.calls.CallGraph;
import dev.fencing.code.calls.FrameworkCalls;
import dev.fencing.code.execution.DeclaredTransactions;
import dev.fencing.code.execution.EntryPoints;
import dev.fencing.code.execution.Links;
import dev.fencing.code.execution.TransactionalAnnotation;
import dev.fencing.code.library.BackgroundWork;
import dev.fencing.code.library.ManagedEntities;
import dev.fencing.code.library.SpringTransactions;
import dev.fencing.code.resolve.Member;
import dev.fencing.code.tree.Method;
import dev.fencing.code.tree.Trees;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Writes the fixes for work that has left its job: a task, a listener, a fallback or an aspect. A lease of its own or
 * an exemption would pass the check, and still store the value that a superseded job has handed over.
 */
public record HandOffAdvice(CallGraph graph) {

    static final String CARRY = "Create the task in the job, pass it through CurrentJob.carry(task), and wait for it.";

    static final String READ_AGAIN =
            " Take only ids from its caller, and read the values again, or it can store stale ones.";

    /** Returns the annotation that suspends a caller's transaction, and keeps a method's own if it has one. */
    public static String suspending(boolean hasTransaction) {
        return "@Transactional(propagation = Propagation." + (hasTransaction ? "REQUIRES_NEW" : "NOT_SUPPORTED") + ")";
    }

    /** Returns the fix for an asynchronous method that a fenced job calls. */
    String keepInJob(Member async) {
        String name = PathMessages.name(async);
        String keep = "Keep the write in the job: ";
        if (FrameworkCalls.of(graph).isListener(async)) {
            // A listener that merely lost @Async might run after the commit, where its writes are not stored.
            keep += "make " + name + " a plain, synchronous @EventListener" + ownTransaction(async)
                    + ". The job then waits for it.";
        } else {
            keep += "remove the annotation that makes " + name + " asynchronous" + ownTransaction(async)
                    + ". For parallel calls, pass each to an executor through CurrentJob.carry(task), and wait for it.";
        }
        return new JobAdvice(graph).hasDeferredResult(async) ? keep : keep + "\nOr, give " + leaseOf(async);
    }

    /** On its caller's thread, the method would join a transaction that is read-only or over, and store nothing. */
    private String ownTransaction(Member async) {
        Links links = Links.of(graph);
        Set<Member> callers = links.above(links.to(async).stream().map(Links.Link::caller));
        return callers.stream().anyMatch(this::mayDiscardWrites)
                ? ", and give it " + suspending(new DeclaredTransactions(graph).opens(async))
                : "";
    }

    private boolean mayDiscardWrites(Member caller) {
        Optional<TransactionalAnnotation> transaction = new DeclaredTransactions(graph).of(caller);
        Stream<Method> withCallbacks = graph.body(caller).syntax().nodes(Method.class);
        return transaction.filter(TransactionalAnnotation::mayBeReadOnly).isPresent()
                || FrameworkCalls.of(graph).runsAfterTransaction(caller)
                || withCallbacks.anyMatch(each -> SpringTransactions.followsTransaction(each.name()));
    }

    /** Returns how to settle an asynchronous method, or a task in another method, whoever starts it. */
    String ownLease(Member member) {
        return new PathMessages(graph).isAsynchronous(member)
                ? "Give " + leaseOf(member)
                : "Give the task a lease of its own: move its work to a method of another bean with "
                        + new JobAdvice(graph).takingTurns(member) + "." + JobAdvice.ALL_CALLS + READ_AGAIN;
    }

    /** Returns the fix for an entry point that a framework may run on behalf of a fenced job. */
    Optional<String> forEntryPoint(Member member) {
        if (!new JobAdvice(graph).hasFencedJob()) {
            return Optional.empty();
        }
        String condition = "If a job triggers " + PathMessages.name(member) + ", ";
        String reason = " An exemption or a second lease would let a stale job write.";
        if (isTriggered(member) || (FrameworkCalls.of(graph).isListener(member) && isBelowJob(Stream.of(member)))) {
            return Optional.of(condition + "move this write into that job." + reason);
        }
        // A framework may run any bean that is a Runnable, so carrying that bean would leave the finding.
        boolean isTask = EntryPoints.of(graph).isCallback(member)
                && isBelowJob(Stream.concat(Stream.of(member), Links.of(graph).holding(member)));
        String carry =
                "move its work to an ordinary method, call that through CurrentJob.carry(task), and wait for it.";
        return isTask ? Optional.of(condition + carry + reason) : Optional.empty();
    }

    private String leaseOf(Member async) {
        JobAdvice jobs = new JobAdvice(graph);
        return "the asynchronous " + PathMessages.name(async) + " a lease of its own with " + jobs.annotation(async)
                + "." + jobs.changeResult(async) + jobs.consequence(async) + (jobs.takesData(async) ? READ_AGAIN : "");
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
        return Links.of(graph).above(members).stream().anyMatch(EntryPoints.of(graph)::isJob);
    }
}
