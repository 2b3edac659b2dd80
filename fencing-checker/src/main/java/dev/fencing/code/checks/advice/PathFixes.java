package dev.fencing.code.checks.advice;

import dev.fencing.code.calls.CallGraph;
import dev.fencing.code.calls.TypedBody;
import dev.fencing.code.execution.Components;
import dev.fencing.code.execution.Contexts;
import dev.fencing.code.execution.Dispatch;
import dev.fencing.code.execution.EntryPoints;
import dev.fencing.code.execution.FencedJobMethods;
import dev.fencing.code.execution.HandOffs;
import dev.fencing.code.execution.JobCode;
import dev.fencing.code.execution.Links;
import dev.fencing.code.execution.NamedMethods;
import dev.fencing.code.execution.ProxyTracer;
import dev.fencing.code.execution.Roles;
import dev.fencing.code.execution.SpringPresence;
import dev.fencing.code.execution.Start;
import dev.fencing.code.library.BackgroundWork;
import dev.fencing.code.library.FencingRuntime;
import dev.fencing.code.library.KotlinLibrary;
import dev.fencing.code.paths.PathStep;
import dev.fencing.code.paths.Paths;
import dev.fencing.code.paths.Reach;
import dev.fencing.code.paths.ReportedPath;
import dev.fencing.code.resolve.EpochTypes;
import dev.fencing.code.resolve.Member;
import dev.fencing.code.resolve.Names;
import dev.fencing.code.tree.Expression;
import dev.fencing.rule.message.Language;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes the one fix that most users need for the paths of a finding. The rule's page has the alternatives. */
public final class PathFixes {

    private static final int LISTED = 10;

    private static final String USE_POOL =
            "In a job, use the application's own DataSource, and take each connection inside the job.";
    private static final String CARRY_COROUTINE =
            " For a coroutine, create its dispatcher in the job: CurrentJob.executor(Dispatchers.IO.asExecutor()).asCoroutineDispatcher().";

    private static final String PARTIAL_VIEW =
            " If its callers are in other modules, leave this check to the Maven or Gradle plugin.";

    private final CallGraph graph;
    private final Contexts contexts;
    private final PathMessages messages;
    private final JobAdvice jobs;
    private final HandOffAdvice handOffs;
    private final Paths paths;
    private final boolean seesBuild;
    private final boolean hasOnlyOwnClaims;
    private final Language language;
    private final WriterAdvice writers;

    public PathFixes(
            CallGraph graph,
            Contexts contexts,
            Paths paths,
            boolean seesBuild,
            boolean hasOnlyOwnClaims,
            Language language) {
        this.hasOnlyOwnClaims = hasOnlyOwnClaims;
        this.paths = paths;
        this.language = language;
        this.writers = new WriterAdvice(graph, language);
        this.graph = graph;
        this.contexts = contexts;
        this.messages = new PathMessages(graph);
        this.jobs = new JobAdvice(graph);
        this.handOffs = new HandOffAdvice(graph);
        this.seesBuild = seesBuild;
    }

    /**
     * Returns the fix for routes that have the same remedy.
     *
     * @param chain the steps of the first route, down to its write
     */
    public String fix(List<ReportedPath> routes, List<PathStep> chain) {
        ReportedPath route = routes.get(0);
        Reach reach = route.step().reach();
        if (reach.isCovered() && reach.table().hasEpochColumn()) {
            return route.start() == Start.JOB || route.start().hasClaim()
                    ? "Call a @FencedWrite method instead."
                    : startJob(route) + " Call a @FencedWrite method instead of the writer, in a transaction and with "
                            + (SpringPresence.of(graph).isAbsent(route.first().member())
                                    ? "execution.token().epoch()."
                                    : JobAdvice.CURRENT_EPOCH + "." + jobs.setUp());
        }
        boolean unseen = !seesBuild
                && !route.foreign()
                && (route.start() == Start.UNKNOWN || route.start() == Start.UNCALLED)
                && !EntryPoints.of(graph).mayBeJob(route.first().member());
        return remedy(routes, chain)
                + (unseen ? PARTIAL_VIEW : "")
                + (language == Language.KOTLIN && startsCoroutine(chain) ? CARRY_COROUTINE : "");
    }

    /**
     * Returns the alternative to a claim check, for paths on which no claim is known. It names the methods where they
     * begin, because a worker may run the code below those too.
     */
    public Optional<String> unlessWorker(List<ReportedPath> routes) {
        if (!mayBeOtherCode(routes.get(0))) {
            return Optional.empty();
        }
        List<ReportedPath> others = routes.stream().filter(this::mayBeOtherCode).toList();
        Set<Member> withCallback = others.stream()
                .filter(PathFixes::isCallback)
                .map(each -> each.first().member())
                .collect(Collectors.toSet());
        // A callback that may also run in place has a second route, from the method around it.
        List<String> methods = others.stream()
                .filter(each ->
                        isCallback(each) || !withCallback.contains(each.first().member()))
                .map(this::beginning)
                .distinct()
                .toList();
        String annotation = language.nonJobWriter(tables(routes.get(0).step()), !withCallback.isEmpty());
        return Optional.of(annotation + " on " + listed(methods) + "." + WriterAdvice.effect(!withCallback.isEmpty()));
    }

    private boolean mayBeOtherCode(ReportedPath route) {
        Member first = route.first().member();
        return isCallback(route)
                ? !Initiators.of(graph).of(first).contains(Initiators.Kind.WORKER)
                        && !Links.of(graph)
                                .above(EpochTypes.of(graph.module()).claimMethods().stream())
                                .contains(first)
                : !route.start().hasClaim() && !route.start().isBackground();
    }

    private static boolean isCallback(ReportedPath route) {
        return route.start() == Start.ESCAPED || route.start() == Start.LISTENER;
    }

    /** An annotation on the method that registers a callback does not cover that callback. */
    private String beginning(ReportedPath route) {
        PathStep first = route.first();
        if (route.start() != Start.ESCAPED || messages.isAsynchronous(first.member())) {
            return PathMessages.name(first.member());
        }
        List<String> callees = ofSameCall(first)
                .map(PathStep::next)
                .flatMap(next -> next instanceof PathStep.Call call ? Stream.of(call.callee()) : Stream.empty())
                .filter(writers::fits)
                .distinct()
                .map(PathMessages::name)
                .toList();
        if (callees.isEmpty()) {
            return "a bean's method that the callback calls";
        }
        List<String> names = callees.stream().distinct().toList();
        return (names.size() < callees.size() ? "each overload of " : "") + listed(names);
    }

    private static String listed(List<String> names) {
        return String.join(", ", names.subList(0, Math.min(LISTED, names.size())))
                + (names.size() > LISTED ? " and " + (names.size() - LISTED) + " more" : "");
    }

    private boolean startsCoroutine(List<PathStep> chain) {
        return messages.handOff(chain)
                .flatMap(step -> new HandOffs(graph)
                        .around(step.member(), step.at())
                        .filter(call -> KotlinLibrary.startsCoroutine(
                                graph.body(step.member()).owner(call), call.name())))
                .isPresent();
    }

    private String remedy(List<ReportedPath> routes, List<PathStep> chain) {
        ReportedPath route = routes.get(0);
        Reach reach = route.step().reach();
        boolean isWarning = route.verdict() == Reach.Verdict.UNKNOWN;
        List<Member> handlers = (route.lacksLease() && !route.isMoved()) || route.start() == Start.ESCAPED
                ? handlers(route)
                : List.of();
        if (!handlers.isEmpty() && !SpringPresence.of(graph).isAbsent(handlers.get(0))) {
            return handlers.stream()
                    .map(job -> route.start() == Start.LISTENER && !jobs.takesData(job)
                            ? "Annotate " + PathMessages.name(job) + " with " + jobs.takingTurns(job) + "."
                                    + JobAdvice.ALL_CONSUMERS
                            : jobs.annotate(job))
                    .sorted()
                    .collect(Collectors.joining("\n"));
        } else if (route.isMoved() && (route.lacksLease() || isWarning)) {
            return reach.onJobConnection() || messages.isOnOtherPool(chain)
                    ? forEach(routes)
                    : handOffs.ownLease(route.step().member());
        }
        // A job may trigger what looks like an entry point, such as its fallback or an entity listener.
        if (!route.foreign()
                && Set.of(Start.UNKNOWN, Start.REQUEST, Start.EVENT).contains(route.start())) {
            Optional<String> inJob = handOffs.forEntryPoint(route.first().member());
            if (inJob.isPresent()) {
                return inJob.get() + (reach.isCovered() ? "" : "\nOr, if no job does, " + declare(route, chain, false));
            }
        }
        return switch (route.start()) {
            case JOB -> stay(chain);
            case ESCAPED -> escaped(route, chain);
            case UNFENCED -> "Move the write out of runUnfenced.";
            case UNPROXIED -> OrmMessages.allowProxy(route.step().member(), graph);
            case CLAIMED, ASSUMED -> underClaim(route.first().member());
            case SCHEDULED, LISTENER, STEP, LOOP, SHUTDOWN ->
                startJob(route)
                        + (messages.handOff(chain.subList(1, chain.size())).isPresent()
                                ? "\n" + stay(chain)
                                : afterStart(route));
            case NON_JOB, REQUEST, HANDLER, EVENT -> Names.capitalize(declare(route, chain, false));
            case UNCALLED -> messages.isOnOtherPool(chain) ? USE_POOL : startJob(route);
            case POSSIBLE, UNKNOWN -> ofUnknown(route, chain);
        };
    }

    private String declare(ReportedPath route, List<PathStep> chain, boolean background) {
        boolean needsJob = route.step().reach().cover() == Reach.Cover.NONE
                && ofSameCall(route.step())
                        .anyMatch(each -> each.reach().cover() == Reach.Cover.IMPOSSIBLE
                                && each.reach().onJobConnection());
        return needsJob
                ? "give it a @NonJobWriter method of its own, because this call also reaches code that only a job may run."
                : writers.declare(chain, route.steps().size() - 1, tables(route.step()), background);
    }

    private Stream<PathStep> ofSameCall(PathStep step) {
        return paths.steps(step.member()).stream()
                .filter(each -> each.at().span().equals(step.at().span()));
    }

    /** A call has one finding however many tables it writes, and that goes only if the writer names them all. */
    private List<String> tables(PathStep step) {
        Stream<PathStep> others = ofSameCall(step)
                .filter(each -> each.reach().cover() == step.reach().cover()
                        && each.reach().open().isEmpty()
                        && !each.reach().table().hasEpochColumn());
        return Stream.concat(Stream.of(step), others)
                .map(PathStep::table)
                .distinct()
                .toList();
    }

    /** Returns the fix for code that has a claim, but writes on a connection that does not check it. */
    private String underClaim(Member member) {
        if (graph.body(member).syntax().calls().stream()
                .anyMatch(call -> call.name().equals("executeIfFree"))) {
            return "Replace FencedJobs.executeIfFree with executeFencedIfFree.";
        }
        return SpringPresence.of(graph).isAbsent(member)
                        || new Roles(graph.module()).takes(member, FencingRuntime.TRANSACTION)
                ? "Write on tx.connection() of a FencedTransaction."
                : "Run it in a fenced transaction, such as that of a @FencedJob method.";
    }

    /** The fix keeps its condition, because declaring a job to be a non-job writer would leave it unfenced. */
    private String ofUnknown(ReportedPath route, List<PathStep> chain) {
        PathStep first = route.first();
        String subject = "If " + (route.isMoved() ? PathMessages.name(first.member()) : "it");
        boolean isWarning = route.verdict() == Reach.Verdict.UNKNOWN;
        if (WriterAdvice.isGeneric(first)
                && contexts.of(first.member()).stream().allMatch(each -> each.start() == Start.UNKNOWN)) {
            return "Call this generic method only from jobs and non-job writers, or remove it if nothing calls it.";
        } else if (EntryPoints.of(graph).mayBeJob(first.member())
                || NamedMethods.of(graph).isInvoked(first.member())
                || route.start() == Start.POSSIBLE
                || (!first.member().method().annotations().isEmpty() && servesFencedJob(first.member()))
                || (isWarning && !writers.fits(first.member()))) {
            return subject + " is a job, " + uncapitalize(startJob(route));
        }
        return subject + " is not a job, "
                + (isWarning
                        ? writers.on(first.member(), first.reach(), tables(first), false)
                        : declare(route, chain, false));
    }

    /** A framework may call an annotated method for its neighbour, as it calls a fallback. */
    private boolean servesFencedJob(Member member) {
        return Member.of(member.in()).stream().anyMatch(each -> Contexts.areFenced(contexts.of(each)));
    }

    /** Returns the jobs that a dispatcher runs on the way to the writes, unless it also writes without them. */
    private List<Member> handlers(ReportedPath route) {
        Set<Member> found = new LinkedHashSet<>();
        Set<PathStep.Call> seen = new HashSet<>();
        Member entry = route.first().member();
        Deque<PathStep> pending = paths.steps(entry).stream()
                .filter(step -> step.at().span().equals(route.first().at().span()))
                .collect(Collectors.toCollection(ArrayDeque::new));
        while (!pending.isEmpty()) {
            PathStep step = pending.pop();
            if (!(step.next() instanceof PathStep.Call call)) {
                return List.of();
            } else if (new Dispatch(graph).runsJob(entry, step.member(), step.at(), call.callee())
                    && Components.of(graph).mayIntercept(call.callee())
                    && ProxyTracer.of(graph)
                            .withoutProxy(
                                    step.member(), graph.body(step.member()).receiver(step.at()))
                            .isEmpty()) {
                found.add(call.callee());
            } else if (seen.add(call)) {
                paths.continuing(call).forEach(pending::add);
            }
        }
        return List.copyOf(found);
    }

    /** Many entry points share the finding, but each needs an annotation of its own. */
    private String forEach(List<ReportedPath> routes) {
        List<String> names = routes.stream()
                .map(each -> PathMessages.name(each.first().member()))
                .distinct()
                .toList();
        ReportedPath route = routes.get(0);
        return (route.lacksLease()
                        ? "Give each of these jobs a lease: "
                        : "Give a lease to those of these methods that are jobs: ")
                + listed(names) + ". For the first, " + uncapitalize(startJob(route));
    }

    private String escaped(ReportedPath route, List<PathStep> chain) {
        PathStep first = route.first();
        Set<Contexts.Context> callers = contexts.of(first.member());
        if (Contexts.areFenced(callers)
                || Contexts.areFenced(contexts.at(first.member(), first.at()))
                || messages.isOnOtherPool(chain)) {
            return stay(chain);
        }
        boolean byJob = Stream.concat(callers.stream(), contexts.at(first.member(), first.at()).stream())
                .anyMatch(each -> each.isFenced() || each.start().isBackground());
        boolean certain =
                new HandOffs(graph).isCertain(first.member(), first.at()) || messages.isAsynchronous(first.member());
        if (byJob && messages.handOff(chain).isPresent()) {
            return callers.stream().anyMatch(each -> each.start().isBackground())
                    ? handOffs.ownLease(first.member())
                    : stay(chain);
        }
        boolean isStoredCallback = !certain
                && (first.member().field().isPresent() || first.member().isConstructor());
        return byJob || isStoredCallback
                ? stay(chain)
                : "If no job runs this code, "
                        + (messages.isAsynchronous(first.member()) && writers.fits(first.member())
                                ? writers.on(first.member(), first.reach(), tables(first), true)
                                : declare(route, chain, certain));
    }

    /** Returns the lines after {@link #startJob}: what a first job needs, and the alternative without a lease. */
    private String afterStart(ReportedPath route) {
        Member member = route.first().member();
        Reach reach = route.step().reach();
        if (hasOnlyOwnClaims || reach.table().hasEpochColumn()) {
            return "";
        }
        boolean hasSpring = !SpringPresence.of(graph).isAbsent(member);
        String setUp = hasSpring ? jobs.setUpForTransaction(reach.table().requestsMayWrite()) : "";
        // The exemption covers only a whole method, and must name all of its tables.
        boolean isWholeMethod = !route.foreign() && route.start() != Start.STEP && !isPart(route);
        if (!isWholeMethod || reach.cover() == Reach.Cover.IMPOSSIBLE) {
            return setUp;
        }
        Stream<String> tables = paths.steps(member).stream().map(PathStep::table);
        return setUp + jobs.withoutLease(member, tables.distinct().toList());
    }

    /** Returns how to keep a write in its job. */
    private String stay(List<PathStep> chain) {
        if (messages.isOnOtherPool(chain)) {
            return USE_POOL;
        }
        return chain.stream()
                .map(PathStep::member)
                .filter(messages::isAsynchronous)
                .findFirst()
                .or(() -> messages.handOff(chain).flatMap(messages::inheritingAsync))
                .map(handOffs::keepInJob)
                .orElse(
                        messages.handOff(chain)
                                        .filter(step -> new HandOffs(graph).isCertain(step.member(), step.at()))
                                        .isPresent()
                                ? HandOffAdvice.CARRY
                                : "In a job, make the call directly, instead of in a callback.");
    }

    private String startJob(ReportedPath route) {
        Member member = route.first().member();
        if (hasOnlyOwnClaims && !route.step().reach().table().hasEpochColumn()) {
            return "Check its claim in the transaction of this write. Code without a claim needs "
                    + language.nonJobWriter(tables(route.step()), true) + "." + WriterAdvice.effect(true);
        } else if (SpringPresence.of(graph).isAbsent(member)) {
            return JobAdvice.WITHOUT_SPRING;
        } else if (route.start() == Start.STEP) {
            return "Launch the batch job in a method with " + jobs.forLauncher(member)
                    + ", and run its steps on that thread." + JobAdvice.ONE_INSTANCE;
        } else if (isPart(route)) {
            return wholeCallback(route).map(jobs::annotate).orElseGet(() -> jobs.moveOneUnit(member));
        }
        FencedJobMethods methods = new FencedJobMethods(graph);
        if (methods.isLifecycleCallback(member)) {
            return route.start() == Start.SHUTDOWN
                    ? "Move the write into a @FencedJob method."
                    : "Move the work into a @FencedJob method with " + language.startupListener() + ".";
        } else if (graph.module().hasSupertype(member.className(), BackgroundWork::refusesProxy)) {
            return "Move the work to a method of another bean with " + jobs.annotation(member) + "."
                    + jobs.consequence(member);
        } else if (route.foreign()) {
            return "Annotate the method that begins the work, in the other module, with " + jobs.forLauncher(member)
                    + ".";
        }
        return jobs.annotate(member)
                + (methods.canBeProxied(member) ? "" : " " + OrmMessages.allowProxy(member, graph));
    }

    /** Returns the method of another bean that does all the work of a scheduled callback, as in {@code bean::run}. */
    private Optional<Member> wholeCallback(ReportedPath route) {
        PathStep first = route.first();
        if (route.start() != Start.SCHEDULED
                || !(first.next() instanceof PathStep.Call next)
                || !(first.at() instanceof Expression.Call call)) {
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
        return !route.foreign() && (isCallback || first.member().isConstructor());
    }

    private static String uncapitalize(String sentence) {
        return Character.toLowerCase(sentence.charAt(0)) + sentence.substring(1);
    }
}
