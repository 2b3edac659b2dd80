package dev.fencing.java.survey;

import dev.fencing.finding.SurveyedJob.Protection;
import dev.fencing.java.jobs.execution.Components;
import dev.fencing.java.jobs.execution.EntryPoints;
import dev.fencing.java.jobs.execution.FencedJobMethods;
import dev.fencing.java.jobs.execution.JobCode;
import dev.fencing.java.jobs.execution.JobDispatch;
import dev.fencing.java.jobs.execution.Links;
import dev.fencing.java.jobs.execution.Placements;
import dev.fencing.java.jobs.execution.Placements.Placement;
import dev.fencing.java.jobs.execution.Start;
import dev.fencing.java.jobs.paths.Paths;
import dev.fencing.java.libraries.BackgroundWork;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.FrameworkCalls;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.reporting.fixes.PathMessages;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Trees;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lists the jobs and listeners of a program, including those that write no table, with the methods that each runs. */
final class JobList {

    /** How a job relates to its method. */
    enum Form {
        METHOD,
        LOOP,
        CALLBACK,
        DISPATCHED;

        static Form ofCode(JobCode.Kind kind) {
            if (kind == JobCode.Kind.SCHEDULED) {
                return CALLBACK;
            }
            return Start.of(kind) == Start.LOOP ? LOOP : METHOD;
        }
    }

    /**
     * A job, or all callbacks and loops that one method starts.
     *
     * @param code tells which of the method's code belongs to the job
     */
    record Job(Member member, Form form, String kind, Protection protection, Predicate<Expression> code) {
        boolean isLoop() {
            return form == Form.LOOP;
        }

        /** Whether a call of its method runs the job once, and neither schedules it nor loops for ever. */
        boolean isOneRound() {
            return !isLoop() && form != Form.CALLBACK;
        }

        boolean schedulesParameter() {
            return form == Form.CALLBACK
                    && member.method().parameters().stream()
                            .anyMatch(each -> BackgroundWork.isTask(Names.simple(each.type()), "run"));
        }
    }

    /**
     * What a job runs, on any thread.
     *
     * @param callers for each method, the one that calls it on a shortest path
     * @param jobs the other jobs that it calls
     */
    record Run(Job job, Map<Member, Member> callers, Set<Member> jobs) {}

    private static final int FEW_LISTENERS = 3;
    private static final String CALLBACK = "scheduled callback";
    private static final String RUN_BY = "run by ";

    private final IdentityHashMap<Expression.Call, List<Member>> likely = new IdentityHashMap<>();
    private final CallGraph graph;
    private final JobCode jobCode;
    private final Map<Member, Job> jobs = new LinkedHashMap<>();
    private final Deque<Job> pending = new ArrayDeque<>();

    JobList(CallGraph graph) {
        this.graph = graph;
        this.jobCode = JobCode.of(graph.module());
    }

    List<Run> all(Paths paths) {
        Set<Member> starting = graph.calling(name -> BackgroundWork.maySchedule(name)
                        || BackgroundWork.subscribes(name)
                        || BackgroundWork.waits(name)
                        || name.endsWith("IfFree"))
                .collect(Collectors.toSet());
        graph.members()
                .filter(Member::hasBody)
                .forEach(member -> whole(member)
                        .or(() -> starting.contains(member)
                                        || paths.steps(member).stream()
                                                .anyMatch(step -> step.start().isPresent())
                                ? callbacks(member)
                                : Optional.empty())
                        .ifPresent(this::add));
        // JobRunr stores the one call that its lambda makes, so that method is the job.
        graph.members()
                .filter(member -> member.in().file().text().contains("jobrunr") && member.hasBody())
                .flatMap(member -> Links.of(graph).from(member).stream())
                .filter(link -> isStored(graph.body(link.caller()), link.call())
                        && callees(link).contains(link.callee()))
                .map(Links.Link::callee)
                .filter(callee -> !callee.isCompiled())
                .forEach(callee -> add(ofMethod(callee, PathMessages.kind(Start.SCHEDULED))));
        List<Run> runs = new ArrayList<>();
        while (!pending.isEmpty()) {
            runs.add(follow(pending.pop()));
        }
        return runs;
    }

    private void add(Job job) {
        if (jobs.putIfAbsent(job.member(), job) == null) {
            pending.add(job);
        }
    }

    private Optional<Job> whole(Member member) {
        // Any method that takes a scheduler's context counts as job code, but a private one is only a helper.
        return jobCode.calledAs(member)
                .filter(any -> !member.method().isPrivate()
                        || !member.method().annotations().isEmpty())
                .map(kind -> PathMessages.kind(Start.of(kind)))
                .or(() -> new FencedJobMethods(graph).annotation(member).map(any -> "job"))
                .or(() -> graph.methodAnnotations(member)
                        .filter(each -> BackgroundWork.isSchedule(each)
                                || BackgroundWork.isListener(each)
                                || each.equals("FencedHandler"))
                        .findFirst()
                        .map(any -> "job"))
                .map(kind -> ofMethod(member, kind));
    }

    private Job ofMethod(Member member, String kind) {
        return new Job(member, Form.METHOD, kind, protection(member, Protection.NONE), code -> true);
    }

    private Optional<Job> callbacks(Member member) {
        TypedBody body = graph.body(member);
        // A scheduler's own method passes on the tasks of others to the method that it overrides or wraps.
        boolean isScheduler = BackgroundWork.maySchedule(member.method().name())
                && body.syntax().calls().stream()
                        .anyMatch(call -> call.name().equals(member.method().name()));
        return body.syntax().calls().stream()
                // A call that only registers a class with a scheduler runs no code of the application.
                .filter(call -> body.syntax().enclosingClosure(call).isPresent()
                        || Links.of(graph).from(member).stream()
                                .anyMatch(link -> link.call().span().equals(call.span()))
                        || !BackgroundWork.maySchedule(call.name()))
                .filter(call -> !isStored(body, call) && !BackgroundWork.storesCalls(body.owner(call)))
                .flatMap(call -> jobCode.at(body, call).stream())
                .findFirst()
                .map(kind -> new Job(
                        member,
                        Form.ofCode(kind),
                        kind == JobCode.Kind.SCHEDULED ? CALLBACK : PathMessages.kind(Start.of(kind)),
                        protection(member, Protection.NONE),
                        code -> jobCode.at(body, code).isPresent()))
                .filter(job -> !isScheduler || !job.schedulesParameter());
    }

    /** Whether a call is the one that a lambda or method reference hands to JobRunr. */
    private static boolean isStored(TypedBody body, Expression.Call call) {
        BodySyntax syntax = body.syntax();
        return syntax.consumer(call).filter(outer -> !syntax.isReference(call)).isEmpty()
                && syntax.calls().stream()
                        .anyMatch(outer -> outer.arguments().stream()
                                        .anyMatch(each -> Trees.isFunction(each)
                                                && each.span().contains(call.span()))
                                && BackgroundWork.storesCalls(body.owner(outer)));
    }

    private Protection protection(Member member, Protection inherited) {
        TypedBody body = graph.body(member);
        if (EntryPoints.of(graph).isJob(member)
                || body.syntax().calls().stream()
                        .anyMatch(call -> Placements.of(graph).of(member, call).stream()
                                .anyMatch(Set.of(Placement.FENCED, Placement.LEASED)::contains))) {
            return Protection.FENCED;
        }
        return Stream.concat(
                                graph.methodAnnotations(member),
                                body.syntax().calls().stream().map(call -> Names.simple(body.owner(call))))
                        .anyMatch(BackgroundWork::isShedLock)
                ? Protection.SHEDLOCK
                : inherited;
    }

    private Run follow(Job job) {
        Member entry = job.member();
        Run run = new Run(job, new LinkedHashMap<>(Map.of(entry, entry)), new LinkedHashSet<>());
        // The check follows every possible callee. After a second choice among several, most paths are ones that never
        // run.
        Map<Member, Member> afterChoice = new LinkedHashMap<>();
        walk(run, List.of(entry), afterChoice);
        afterChoice.keySet().removeAll(run.callers().keySet());
        run.callers().putAll(afterChoice);
        walk(run, afterChoice.keySet(), new HashMap<>());
        return run;
    }

    /** Adds the methods that certainly follow some others, and collects those that are one of several. */
    private void walk(Run run, Collection<Member> from, Map<Member, Member> choices) {
        Job job = run.job();
        Member entry = job.member();
        Set<String> ofDispatcher = servicesOfDispatcher(job);
        for (Deque<Member> next = new ArrayDeque<>(from); !next.isEmpty(); ) {
            Member caller = next.pop();
            for (Links.Link link : Links.of(graph).from(caller)) {
                Member callee = link.callee();
                if (callee.isCompiled()
                        || callee.equals(entry)
                        || isOnlyRegistered(link)
                        || ofDispatcher.contains(graph.body(caller).owner(link.call()))
                        || (caller.equals(entry) && !job.code().test(link.call()))) {
                    continue;
                }
                if (new JobDispatch(graph).runsJob(entry, caller, link.call(), callee)) {
                    add(new Job(
                            callee,
                            Form.DISPATCHED,
                            RUN_BY + entry.sourceName(),
                            protection(callee, job.protection()),
                            code -> true));
                    run.jobs().add(callee);
                } else if (jobs.containsKey(callee) && whole(callee).isPresent()) {
                    run.jobs().add(callee);
                } else if (callees(link).contains(callee) || !callee.hasBody()) {
                    if (callees(link).size() > 1) {
                        choices.putIfAbsent(callee, caller);
                    } else if (run.callers().putIfAbsent(callee, caller) == null) {
                        next.add(callee);
                    }
                }
            }
        }
    }

    /** Returns the interfaces through which a job reports to its dispatcher, for example its progress. */
    private Set<String> servicesOfDispatcher(Job job) {
        Member entry = job.member();
        return graph.module().methods().callee(entry).parameterTypes().stream()
                .filter(type -> job.form() == Form.DISPATCHED
                        && graph.module().type(type).filter(Known::isInterface).isPresent())
                .collect(Collectors.toSet());
    }

    /** A bean that is handed to a library, such as the handler of a router, runs later and for someone else. */
    private boolean isOnlyRegistered(Links.Link link) {
        return !link.certain()
                && !link.callee().method().name().equals(link.call().name())
                && !FrameworkCalls.of(graph).isListener(link.callee())
                && Components.of(graph).contains(link.callee().className());
    }

    /**
     * Returns the likely callees of a call: beans rather than other classes, and none of a callback that may be any.
     */
    private List<Member> callees(Links.Link link) {
        return likely.computeIfAbsent(link.call(), call -> {
            TypedBody body = graph.body(link.caller());
            List<Member> all = Links.of(graph).from(link.caller()).stream()
                    .filter(each -> each.call().span().equals(call.span()))
                    .map(Links.Link::callee)
                    .filter(Member::hasBody)
                    .distinct()
                    .toList();
            List<Member> beans = all.stream()
                    .filter(each -> Components.of(graph).contains(each.className()))
                    .toList();
            if (all.size() < 2 || Trees.isItself(body.receiver(call))) {
                return all;
            }
            // Of several beans, Spring injects the one that has the name of the field.
            List<Member> named = beans.stream()
                    .filter(each -> body.field(body.receiver(call))
                            .filter(field -> field.field()
                                    .name()
                                    .equalsIgnoreCase(each.in().type().name()))
                            .isPresent())
                    .toList();
            if (!named.isEmpty()) {
                return named;
            }
            // An event with many listeners is one whose class is unknown, or that each of them filters.
            return body.targets(call).isEmpty() && all.size() > FEW_LISTENERS
                    ? List.of()
                    : Components.of(graph).areUsed() ? beans : all;
        });
    }
}
