package dev.fencing.java.jobs.execution;

import dev.fencing.java.jobs.execution.Placements.Placement;
import dev.fencing.java.libraries.Propagation;
import dev.fencing.java.libraries.ThreadTransactions;
import dev.fencing.java.libraries.TransactionApis;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.FrameworkCalls;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.syntax.cfg.Fixpoint;
import dev.fencing.java.syntax.scope.BranchPositions;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Trees;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the calls that start a job while a transaction is open, which the runtime refuses. */
public final class JobStarts {

    /** What has opened the transaction in which a call runs. */
    public enum Opener {
        METHOD_ANNOTATION,
        CLASS_ANNOTATION,
        TEMPLATE,
        /** A step of Spring Batch, which calls its tasklet, reader, processor and writer in a transaction. */
        STEP,
        JOB
    }

    /** A {@code @FencedJob} method, or a member with a call of the runtime, which is named by {@code call}. */
    public record Start(Member member, Optional<String> call) {}

    private final CallGraph graph;
    private final FencedJobMethods jobs;
    private final Placements placements;
    private final DeclaredTransactions declared;
    private final StepTransactions steps;
    private @Nullable Set<Member> starting;
    private final Fixpoint<Member, Start> started = new Fixpoint<>(this::inCallersTransaction);
    private final Fixpoint<Member, Start> alwaysStarted = new Fixpoint<>(this::alwaysInCallersTransaction);

    public JobStarts(CallGraph graph) {
        this.graph = graph;
        this.jobs = new FencedJobMethods(graph);
        this.placements = Placements.of(graph);
        this.declared = new DeclaredTransactions(graph);
        this.steps = new StepTransactions(graph);
    }

    /** Whether a member may start a job, itself or through its callees. The search starts at the jobs. */
    public boolean mayStart(Member member) {
        if (starting == null) {
            Links links = Links.of(graph);
            starting = links.above(Stream.of(
                            Stream.concat(graph.members(), graph.compiled().annotated().stream())
                                    .filter(each -> jobs.annotation(each).isPresent())
                                    .flatMap(job -> Stream.concat(Stream.of(job), links.holding(job))),
                            graph.calling(ThreadTransactions::mayNeedNoTransaction),
                            graph.compiled()
                                    .calling(
                                            ThreadTransactions::mayNeedNoTransaction,
                                            ThreadTransactions::needsNoTransaction),
                            graph.compiled().callersOfOtherRoots().stream())
                    .flatMap(members -> members));
        }
        return starting.contains(member);
    }

    /** Returns what opens a transaction around a call in the same member. */
    public Optional<Opener> opener(TypedBody body, Expression.Call call) {
        Member member = body.member();
        Set<Placement> places = placements.of(member, call);
        if (places.contains(Placement.FENCED)) {
            return Optional.of(Opener.JOB);
        } else if (isInTemplate(body, call)) {
            return Optional.of(Opener.TEMPLATE);
        } else if (isInStep(body, call)) {
            return Optional.of(Opener.STEP);
        } else if (!places.contains(Placement.INLINE) && !places.contains(Placement.SEPARATE)) {
            return Optional.empty();
        } else if (jobs.isJob(member) && !jobs.keepsTransactions(member)) {
            return Optional.of(Opener.JOB);
        }
        Optional<TransactionalAnnotation> transaction = declared.of(member);
        if (steps.surround(member)
                && transaction
                        .filter(each -> each.names(Propagation.NOT_SUPPORTED))
                        .isEmpty()) {
            return Optional.of(Opener.STEP);
        }
        return transaction
                .filter(TransactionalAnnotation::opens)
                .map(any -> declared.isOnMethod(member) ? Opener.METHOD_ANNOTATION : Opener.CLASS_ANNOTATION);
    }

    /** Returns a job that a call starts on its own thread, itself or through its callees. */
    public Optional<Start> by(TypedBody body, Expression.Call call) {
        return all(body, call, started)
                .filter(start -> !suspendsCaller(start))
                .min(Comparator.comparing((Start start) -> start.member().className())
                        .thenComparing(start -> start.member().method().name())
                        .thenComparing(start -> start.call().orElse("")));
    }

    /** Whether a call that starts a job does so whatever its arguments and the class of its receiver are. */
    public boolean isCertain(TypedBody body, Expression.Call call) {
        return certain(body, call).anyMatch(start -> !suspendsCaller(start));
    }

    private Stream<Start> certain(TypedBody body, Expression.Call call) {
        return body.targetsWithBody(call).size() > 1 ? Stream.empty() : all(body, call, alwaysStarted);
    }

    /** The propagation of a job's own method can suspend the caller's transaction, even that of another job. */
    private boolean suspendsCaller(Start start) {
        return start.call().isEmpty()
                && declared.of(start.member())
                        .filter(TransactionalAnnotation::suspendsCaller)
                        .isPresent();
    }

    private Stream<Start> all(TypedBody body, Expression.Call call, Fixpoint<Member, Start> byCallees) {
        if (ThreadTransactions.needsNoTransaction(body.owner(call), call.name())) {
            return Stream.of(new Start(body.member(), Optional.of(call.name())));
        }
        boolean proxied = !Trees.isItself(body.receiver(call));
        return FrameworkCalls.of(graph).inPlace(body, call).stream().flatMap(callee -> {
            if (proxied && placements.isAsynchronous(callee)) {
                return Stream.empty();
            } else if (jobs.annotation(callee).isPresent()) {
                return ProxyTracer.of(graph).isBypassed(body, call)
                        ? Stream.empty()
                        : Stream.of(new Start(callee, Optional.empty()));
            }
            // A callee that opens a transaction is reported itself, and a proxy may suspend the caller's.
            return declared.of(callee)
                            .filter(each -> each.opens() || (proxied && each.names(Propagation.NOT_SUPPORTED)))
                            .isPresent()
                    ? Stream.empty()
                    : byCallees.get(callee).stream();
        });
    }

    private Set<Start> inCallersTransaction(Member member) {
        TypedBody body = graph.body(member);
        return callsInCallersTransaction(body)
                .flatMap(call -> all(body, call, started))
                .collect(Collectors.toSet());
    }

    private Set<Start> alwaysInCallersTransaction(Member member) {
        if (started.get(member).isEmpty()) {
            return Set.of();
        }
        TypedBody body = graph.body(member);
        return callsInCallersTransaction(body)
                .filter(call -> !BranchPositions.isConditional(body.syntax(), call))
                .flatMap(call -> certain(body, call))
                .collect(Collectors.toSet());
    }

    private Stream<Expression.Call> callsInCallersTransaction(TypedBody body) {
        return body.syntax().calls().stream()
                .filter(call -> !isInTemplate(body, call) && placements.runsDuringCall(body.member(), call));
    }

    private boolean isInTemplate(TypedBody body, Expression code) {
        return body.syntax()
                .enclosingClosure(code)
                .filter(closure -> body.syntax()
                        .consumer(closure)
                        .filter(call -> TransactionApis.bindsToThread(body.owner(call), call.name())
                                || (placements.runsInPlace(body, call) && isInTemplate(body, call)))
                        .isPresent())
                .isPresent();
    }

    /** Whether code is in a closure that a batch step calls, or in a callback that runs at once in such a closure. */
    private boolean isInStep(TypedBody body, Expression code) {
        return body.syntax()
                .enclosingClosure(code)
                .filter(closure -> steps.surround(body, closure)
                        || body.syntax()
                                .consumer(closure)
                                .filter(call -> placements.runsInPlace(body, call) && isInStep(body, call))
                                .isPresent())
                .isPresent();
    }
}
