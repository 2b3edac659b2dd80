package dev.fencing.java.reporting.fixes;

import dev.fencing.finding.Fix;
import dev.fencing.java.jobs.execution.CallContexts;
import dev.fencing.java.jobs.execution.Components;
import dev.fencing.java.jobs.execution.EntryPoints;
import dev.fencing.java.jobs.execution.FencedJobMethods;
import dev.fencing.java.jobs.execution.HandOffs;
import dev.fencing.java.jobs.execution.JobCode;
import dev.fencing.java.jobs.execution.JobDispatch;
import dev.fencing.java.jobs.execution.Links;
import dev.fencing.java.jobs.execution.ProxyTracer;
import dev.fencing.java.jobs.execution.SpringPresence;
import dev.fencing.java.jobs.execution.Start;
import dev.fencing.java.jobs.paths.PathStep;
import dev.fencing.java.jobs.paths.Paths;
import dev.fencing.java.jobs.paths.ReportedPath;
import dev.fencing.java.libraries.BackgroundWork;
import dev.fencing.java.libraries.KotlinLibrary;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.reporting.fixes.JobAdvice.Work;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.sqlrules.message.Language;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Chooses the method that gets the lease for a path: its timer, a dispatcher's job, a task, or a new method. */
public final class LeaseFixes {

    /** A fix names at most this many methods. The next check names the rest. */
    public static final int LISTED = 10;

    private static final String CARRY_COROUTINE =
            "Create the coroutine's dispatcher in the job, and wait for the coroutine: CurrentJob.executor(Dispatchers.IO.asExecutor()).asCoroutineDispatcher().";

    private final CallGraph graph;
    private final CallContexts contexts;
    private final Paths paths;
    private final boolean hasOnlyOwnClaims;
    private final Language language;
    private final PathMessages messages;
    private final JobAdvice jobs;
    private final HandOffAdvice handOffs;

    LeaseFixes(CallGraph graph, CallContexts contexts, Paths paths, boolean hasOnlyOwnClaims, Language language) {
        this.graph = graph;
        this.contexts = contexts;
        this.paths = paths;
        this.hasOnlyOwnClaims = hasOnlyOwnClaims;
        this.language = language;
        this.messages = new PathMessages(graph);
        this.jobs = new JobAdvice(graph);
        this.handOffs = new HandOffAdvice(graph);
    }

    Stream<PathStep> ofSameCall(PathStep step) {
        return paths.steps(step.member()).stream()
                .filter(each -> each.at().span().equals(step.at().span()));
    }

    /** Gives each job that a dispatcher runs a lease. With one lease for the dispatcher, they would skip each other. */
    Optional<Fix> forHandlers(ReportedPath route) {
        if (route.start() != Start.ESCAPED && (!route.lacksLease() || route.isMoved())) {
            return Optional.empty();
        }
        Work work = route.start() == Start.LISTENER ? Work.CALL : Work.TIMER;
        return ofSameCall(route.first())
                .flatMap(step -> paths.writes(step).stream())
                .flatMap(write -> handler(route, write.path()).stream())
                .distinct()
                .sorted(Paths.MEMBER_ORDER)
                .limit(LISTED)
                .map(job -> lease(route, job, "", () -> jobs.annotate(job, work)))
                .reduce(Fix::then);
    }

    private Optional<Member> handler(ReportedPath route, List<PathStep> chain) {
        for (PathStep step : chain) {
            if (step.next() instanceof PathStep.Call call
                    && new JobDispatch(graph).runsJob(route.first().member(), step.member(), step.at(), call.callee())
                    && Components.of(graph).mayIntercept(call.callee())
                    && ProxyTracer.of(graph)
                            .withoutProxy(
                                    step.member(), graph.body(step.member()).receiver(step.at()))
                            .isEmpty()) {
                return Optional.of(call.callee());
            }
        }
        return Optional.empty();
    }

    /** Many entry points share the finding, but each needs an annotation of its own. */
    Fix forEach(List<ReportedPath> routes) {
        ReportedPath route = routes.get(0);
        String which = route.lacksLease() ? "each of these jobs" : "those of these methods that are jobs";
        return startJob(
                route, leaseAll(which, routes.stream().map(each -> each.first().member())));
    }

    private static String leaseAll(String which, Stream<Member> members) {
        return "Give a lease to " + which + ": " + list(members) + ". For the first, ";
    }

    private static String list(Stream<Member> members) {
        List<String> methods = members.map(Member::sourceName).distinct().toList();
        return String.join(", ", methods.subList(0, Math.min(LISTED, methods.size())))
                + (methods.size() > LISTED ? " and " + (methods.size() - LISTED) + " more" : "");
    }

    /**
     * Returns the fix for a write that leaves its thread or its pool. A job carries its tasks, and so keeps them
     * parallel and fenced. A task of other code gets a lease of its own.
     */
    Fix handOver(ReportedPath route, List<PathStep> chain) {
        if (messages.isOnOtherPool(chain)) {
            return new PoolAdvice(graph).fix(chain);
        }
        Optional<PathStep> handOff = messages.handOff(chain);
        Optional<Member> async = chain.stream()
                .map(PathStep::member)
                .filter(messages::isAsynchronous)
                .findFirst()
                .or(() -> handOff.flatMap(messages::inheritingAsync));
        PathStep step = handOff.orElse(route.first());
        Member from = async.orElse(step.member());
        boolean isFenced = CallContexts.areFenced(contexts.of(from))
                || CallContexts.areFenced(contexts.at(step.member(), step.at()));
        Optional<List<Member>> waiting = isFenced ? Optional.of(List.of()) : handOffs.waitingJobs(from);
        boolean isTask = async.isPresent() || new HandOffs(graph).isCertain(from, step.at());
        if (waiting.isEmpty()) {
            // An unknown library may run its callback in place, where a lease could not start.
            return isTask ? lease(route, from, "", () -> leaseTask(async, step)) : Fix.NONE;
        }
        Fix keep = language == Language.KOTLIN && startsCoroutine(step)
                ? Fix.of(CARRY_COROUTINE)
                : async.map(handOffs::carryCalls).orElseGet(() -> HandOffAdvice.carryTasks(isTask));
        List<Member> timers = waiting.get().stream()
                .filter(job -> !EntryPoints.of(graph).isJob(job))
                .toList();
        if (timers.isEmpty()) {
            return keep;
        }
        String all = timers.size() == 1 ? "" : leaseAll("each of these jobs", timers.stream());
        return lease(route, timers.get(0), all, () -> annotate(timers.get(0), Work.TIMER))
                .then(keep);
    }

    private boolean startsCoroutine(PathStep step) {
        return new HandOffs(graph)
                .around(step.member(), step.at())
                .filter(call ->
                        KotlinLibrary.startsCoroutine(graph.body(step.member()).owner(call), call.name()))
                .isPresent();
    }

    private String leaseTask(Optional<Member> async, PathStep step) {
        return async.or(() -> wholeCallback(step).filter(each -> isCalledOnlyBy(step, each)))
                .map(method -> annotate(method, Work.TASK))
                .orElseGet(() -> "Move the task's work to a method of another bean with "
                        + jobs.forNewMethod(LeaseNames.of(graph).forPart(step, Work.TASK), Work.TASK));
    }

    /** @param condition the beginning of the sentence, or an empty string */
    Fix startJob(ReportedPath route, String condition) {
        // The method that begins a foreign path is not known, so neither is its kind of work.
        return route.foreign() ? Fix.NONE : lease(route, route.first().member(), condition, () -> firstStep(route));
    }

    /** Returns the step that gives some work a lease, which needs {@code @FencedJob} only in a Spring application. */
    private Fix lease(ReportedPath route, Member member, String condition, Supplier<String> inSpring) {
        UnaryOperator<String> sentence = text ->
                condition.isEmpty() ? text : condition + Character.toLowerCase(text.charAt(0)) + text.substring(1);
        if (hasOnlyOwnClaims && !route.step().reach().table().hasEpochColumn()) {
            return Fix.of(sentence.apply("Check its claim in the transaction of this write."));
        }
        return SpringPresence.of(graph).isAbsent(member)
                ? Fix.of(sentence.apply(JobAdvice.WITHOUT_SPRING))
                : Fix.shared(sentence.apply(inSpring.get()) + aboutOthers(member))
                        .needing(jobs.setUp(route.step().reach().table()));
    }

    /**
     * The build is green with any names, so only the fix can say which must agree. The console may not print the fixes
     * of the other methods.
     */
    private String aboutOthers(Member member) {
        LeaseNames names = LeaseNames.of(graph);
        List<Member> partners = names.partners(member);
        List<Member> rivals = names.rivals(member);
        return (partners.isEmpty()
                        ? ""
                        : "\nThis name is also for " + list(partners.stream()) + ", so that they fence each other.")
                + (rivals.isEmpty()
                        ? ""
                        : "\n" + member.sourceName() + " shares a write with " + list(rivals.stream())
                                + ". Jobs with different names do not fence each other; see 'explain scheduled-jobs'.");
    }

    private String firstStep(ReportedPath route) {
        PathStep first = route.first();
        Member member = first.member();
        if (route.start() == Start.STEP) {
            return "Launch the batch job, and run its steps, on the thread of a method with "
                    + jobs.forNewMethod(LeaseNames.of(graph).forWorkOf(member), Work.TIMER);
        } else if (isPart(route)) {
            return forPart(route);
        } else if (new FencedJobMethods(graph).isLifecycleCallback(member)) {
            return "Move the work into a method "
                    + (route.start() == Start.SHUTDOWN
                            ? "of another bean with "
                            : "with " + language.startupListener() + " and ")
                    + jobs.forNewMethod(LeaseNames.of(graph).forWorkOf(member), Work.CALL);
        }
        return annotate(member, jobs.workOf(member));
    }

    /** Returns the step for a loop or a callback, which cannot have the annotation itself. */
    private String forPart(ReportedPath route) {
        PathStep first = route.first();
        Optional<Member> whole = route.start() == Start.SCHEDULED ? wholeCallback(first) : Optional.empty();
        Optional<Work> locked = workUnderLock(first);
        if (whole.isPresent() && isCalledOnlyBy(first, whole.get())) {
            return jobs.annotate(whole.get(), locked.orElse(Work.TIMER));
        }
        boolean callsDiffer = route.start() == Start.LISTENER
                || whole.filter(jobs::takesData).isPresent()
                || graph.body(first.member()).syntax().calls().stream()
                        .anyMatch(call -> BackgroundWork.takesItem(call.name()));
        Work work = locked.orElse(callsDiffer ? Work.CALL : Work.TIMER);
        return "Move one unit of the work to a method of another bean with "
                + jobs.forNewMethod(LeaseNames.of(graph).forPart(first, work), work);
    }

    /** ShedLock's executor is no timer: it runs the work of its caller, and may lock a name for each key. */
    private Optional<Work> workUnderLock(PathStep step) {
        ShedLocks locks = LeaseNames.of(graph).locks();
        if (!locks.runsCallback(step)) {
            return Optional.empty();
        } else if (messages.isAsynchronous(step.member())) {
            return Optional.of(Work.TASK);
        }
        return jobs.takesData(step.member()) && locks.nameAt(step).isEmpty()
                ? Optional.of(Work.CALL)
                : Optional.empty();
    }

    /** Another caller of the method could be in a transaction, in which no job can start. */
    private boolean isCalledOnlyBy(PathStep step, Member method) {
        return Links.of(graph).to(method).stream()
                .allMatch(link -> link.caller().equals(step.member()));
    }

    private String annotate(Member member, Work work) {
        return jobs.annotate(member, work)
                + (new FencedJobMethods(graph).canBeProxied(member) ? "" : " " + OrmMessages.allowProxy(member, graph));
    }

    /** Returns the method of another bean that does all the work of a callback, as in {@code bean::run}. */
    private Optional<Member> wholeCallback(PathStep first) {
        if (!(first.next() instanceof PathStep.Call next) || !(first.at() instanceof Expression.Call call)) {
            return Optional.empty();
        }
        TypedBody body = graph.body(first.member());
        boolean isAll = body.syntax().isReference(call)
                || body.syntax()
                        .enclosingClosure(call)
                        .filter(closure -> body.syntax().calls().stream()
                                .filter(each -> closure.span().contains(each.span()))
                                .allMatch(each -> call.span().contains(each.span())))
                        .isPresent();
        FencedJobMethods methods = new FencedJobMethods(graph);
        return Optional.of(next.callee())
                .filter(callee -> isAll
                        && callee.hasBody()
                        && body.targets(call).contains(callee)
                        && methods.canBeProxied(callee)
                        && Components.of(graph).mayIntercept(callee)
                        && ProxyTracer.of(graph)
                                .withoutProxy(first.member(), body.receiver(call))
                                .isEmpty());
    }

    /** Whether the job is a loop or a callback within its method, or begins in a constructor. */
    private boolean isPart(ReportedPath route) {
        PathStep first = route.first();
        boolean isCallback = first.start().isPresent() && JobCode.covers(graph, first.member(), first.at());
        return isCallback || first.member().isConstructor();
    }
}
