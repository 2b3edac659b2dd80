package dev.fencing.java.jobs.paths;

import dev.fencing.finding.Rule;
import dev.fencing.java.jobs.entities.OrmAnalysis;
import dev.fencing.java.jobs.execution.CallContexts;
import dev.fencing.java.jobs.execution.EntryPoints;
import dev.fencing.java.jobs.execution.HandlerMethods;
import dev.fencing.java.jobs.execution.JobCode;
import dev.fencing.java.jobs.execution.Links;
import dev.fencing.java.jobs.execution.Links.Link;
import dev.fencing.java.jobs.execution.Placements;
import dev.fencing.java.jobs.execution.Placements.Placement;
import dev.fencing.java.jobs.execution.SecondCallers;
import dev.fencing.java.jobs.execution.Start;
import dev.fencing.java.jobs.paths.Reach.Cover;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.syntax.cfg.Fixpoint;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.sql.tables.FencedTable;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Carries each write up the call graph to where its paths begin, because that is where the user must act. A path that
 * is rejected goes no further, so it is reported once.
 */
public final class Paths {

    /** Tells whether a member has an allowance for a table, or suppresses a rule. */
    public interface Allowances {
        boolean test(Member member, FencedTable table, Rule rule);
    }

    /** Tells whether the application's own transactions check their claims. */
    public interface ClaimChecks {

        /** Whether there are tables for which that matters. */
        boolean isNeeded();

        /** Returns what is proved about the writes that some code reaches, given what its callee has proved. */
        Reach.Check at(Member member, Expression code, Reach reach);

        /** Whether a member, or one of its callees, has a statement that is meant to check a claim. */
        boolean mayCheck(Member member);

        /** Whether the missing step of a proof belongs in a callee, rather than in its caller. */
        boolean isAtFault(Member caller, Expression call, Member callee);
    }

    /** A message names only one of several members, which must not depend on the order of the files. */
    public static final Comparator<Member> MEMBER_ORDER = Comparator.comparing(Member::className)
            .thenComparingInt(each -> each.method().span().start());

    private static final Comparator<Reach> ORDER = Comparator.comparing(
                    (Reach each) -> each.table().name().toString())
            .thenComparing(Reach::cover)
            .thenComparing(Reach::byOwnObject)
            .thenComparing(Reach::onJobConnection)
            .thenComparing(Reach::managed)
            .thenComparing(Reach::receiver)
            .thenComparing(Reach::check)
            .thenComparing(each -> each.open().map(OpenType::toString).orElse(""));

    private final CallGraph graph;
    private final CallContexts contexts;
    private final CallRules rules;
    private final Supplier<Stream<Member>> writing;
    private @Nullable Set<Member> above;
    private @Nullable WideCalls wideCalls;
    private final UncalledClasses uncalled;
    private final NonJobCoverage writers;
    private final TypeArguments types;
    private final CompiledCallees compiled;
    private final Function<Member, List<PathWrite>> writes;
    private final Allowances allows;
    private final ClaimChecks checks;
    private final Map<Member, Optional<Start>> secondCallers = new HashMap<>();
    private final Map<Member, Boolean> belowCheck = new HashMap<>();
    private final Map<PathStep.Key, List<ReachedWrite>> below = new HashMap<>();
    private final Fixpoint<Member, Reach> reached = new Fixpoint<>(this::leftToCallers);
    /** A cycle of calls is solved in many rounds, each of which adds only a few writes. */
    private final IdentityHashMap<Link, Map<Reach, List<PathStep>>> ofLinks = new IdentityHashMap<>();

    private final IdentityHashMap<Object, List<Link>> followed = new IdentityHashMap<>();
    private final Map<Member, ReachIndex> indexes = new HashMap<>();
    private final IdentityHashMap<Object, Map<Reach, List<PathStep>>> byReach = new IdentityHashMap<>();
    private final IdentityHashMap<Object, List<PathStep>> steps = new IdentityHashMap<>();

    /**
     * Creates the analysis.
     *
     * @param writes the writes of each member itself
     * @param writing the members that have such writes, except for compiled ones in other root packages
     */
    public Paths(
            OrmAnalysis orm,
            CallRules rules,
            Function<Member, List<PathWrite>> writes,
            Supplier<Stream<Member>> writing,
            Allowances allows,
            ClaimChecks checks) {
        this.checks = checks;
        this.graph = orm.graph();
        this.contexts = orm.scopes();
        this.rules = rules;
        this.types = new TypeArguments(orm);
        this.uncalled = new UncalledClasses(graph);
        this.writers = new NonJobCoverage(graph, types);
        this.compiled = new CompiledCallees(orm, this::mayReach);
        this.writes = writes;
        this.writing = writing;
        this.allows = allows;
    }

    /** Returns the places in a member from which a write is reached. */
    public List<PathStep> steps(Member member) {
        return mayReach(member) ? steps.computeIfAbsent(member.method(), key -> find(member)) : List.of();
    }

    /** Returns the steps of all members whose findings are reported now. */
    public Stream<PathStep> allSteps() {
        return checkedMembers().flatMap(this::stepsUnlessFailing);
    }

    Stream<Member> checkedMembers() {
        return reachingWrites().stream().filter(contexts::isChecked).sorted(MEMBER_ORDER);
    }

    Stream<PathStep> stepsUnlessFailing(Member member) {
        try {
            return steps(member).stream();
        } catch (RuntimeException | StackOverflowError e) {
            // It fails again when the member's own file is checked, and must not cost the other files their check.
            return Stream.empty();
        }
    }

    /** Whether a member may have a write, or call one that has. */
    public boolean mayReach(Member member) {
        return reachingWrites().contains(member) || !graph.isIndexed(member);
    }

    /** The search starts at the writes, so that the calls of all other members need not be resolved. */
    public Set<Member> reachingWrites() {
        if (above == null) {
            above = Links.of(graph)
                    .above(Stream.concat(writing.get(), graph.compiled().callersOfOtherRoots().stream()));
        }
        return above;
    }

    /** Whether the member in which a route begins answers for it, with an allowance or by suppressing its finding. */
    boolean isAllowed(ReportedPath route) {
        PathStep step = route.first();
        return Stream.of(
                        Rule.UnfencedWrite,
                        route.verdict() == PathVerdict.UNKNOWN ? Rule.UnknownEntryPoint : step.rule())
                .anyMatch(rule -> allows.test(step.member(), step.reach().table(), rule));
    }

    /** Returns the steps in the callee of a call with which its paths continue. */
    public Stream<PathStep> continuing(PathStep.Call call) {
        return byReach
                .computeIfAbsent(
                        call.callee().method(),
                        key -> steps(call.callee()).stream()
                                .filter(each -> each.start().isEmpty())
                                .collect(Collectors.groupingBy(PathStep::reach)))
                .getOrDefault(call.reach(), List.of())
                .stream();
    }

    /** Returns the tables that a member writes in its own job, or in its caller's. */
    public Set<FencedTable> tables(Member member) {
        return steps(member).stream()
                .filter(step -> step.start().isEmpty())
                .map(step -> step.reach().table())
                .collect(Collectors.toSet());
    }

    /** Returns how the path of a step begins, unless that is up to the callers of its member. */
    public Optional<Start> start(PathStep step) {
        Member member = step.member();
        EntryPoints entries = EntryPoints.of(graph);
        return step.start().or(() -> entry(member, step.reach())).or(() -> {
            // Members that only call each other have no entry point. Nor can callers answer for a write that only
            // the compiler's types reveal, if it had not analysed this file when they were checked.
            boolean orphan = contexts.of(member).isEmpty()
                    && !entries.isDeclaration(member)
                    && Links.of(graph).above(Stream.of(member)).stream().noneMatch(graph.module()::isCalledElsewhere);
            return orphan || !reached.get(member).contains(step.reach()) || uncalled.makes(step)
                    ? Optional.of(entries.ofUncalled(member))
                    : Optional.empty();
        });
    }

    /** Returns the calls of a member that may lead to a write, but are past the limit of {@link WideCalls}. */
    public List<Expression.Call> unfollowed(Member member) {
        return mayReach(member) ? wideCalls().in(member) : List.of();
    }

    private WideCalls wideCalls() {
        if (wideCalls == null) {
            wideCalls = new WideCalls(graph, reachingWrites(), contexts::isChecked);
        }
        return wideCalls;
    }

    /** Returns the writes below a step, nearest first. */
    public List<ReachedWrite> writes(PathStep step) {
        return below.computeIfAbsent(step.key(), key -> ReachedWrite.below(step, this));
    }

    private Set<Reach> leftToCallers(Member member) {
        return find(member).stream()
                .filter(step -> step.start().isEmpty())
                .map(PathStep::reach)
                .filter(reach -> !endsAtEntry(member, reach))
                .collect(Collectors.toSet());
    }

    private boolean endsAtEntry(Member member, Reach reach) {
        if (!contexts.isChecked(member)) {
            return EntryPoints.of(graph).isJob(member) && PathVerdict.of(reach, Start.JOB) == PathVerdict.ACCEPTED;
        }
        return entry(member, reach)
                .filter(start -> start == Start.JOB || PathVerdict.of(reach, start) == PathVerdict.REJECTED)
                .isPresent();
    }

    private Optional<Start> entry(Member member, Reach reach) {
        if (reach.table().requestsMayWrite()
                && reach.staysWithCaller()
                && HandlerMethods.of(graph).contains(member)) {
            return Optional.of(Start.HANDLER);
        }
        return EntryPoints.of(graph)
                .of(member)
                .or(() -> hiddenByRequest(member, reach))
                .map(start ->
                        (start == Start.UNKNOWN || start == Start.POSSIBLE) && writers.coverEveryHeir(member, reach)
                                ? Start.NON_JOB
                                : start);
    }

    /** An accepted request may be the only known caller of a method, which a framework calls for a job as well. */
    private Optional<Start> hiddenByRequest(Member member, Reach reach) {
        if (!reach.table().requestsMayWrite() || reach.isCovered()) {
            return Optional.empty();
        }
        Optional<Start> start = secondCallers.computeIfAbsent(member, this::ofSecondCaller);
        return start.isPresent() && contexts.of(member).stream().anyMatch(CallContexts.Context::inRequest)
                ? start
                : Optional.empty();
    }

    private Optional<Start> ofSecondCaller(Member member) {
        SecondCallers callers = new SecondCallers(graph);
        if (callers.areLikely(member)) {
            return Optional.of(Start.UNKNOWN);
        }
        boolean isPossible = callers.arePossible(member)
                || callers.throughRepository(member)
                        .flatMap(call -> contexts.at(call.member(), call.at()).stream())
                        .anyMatch(each -> !each.isFenced() && !each.inRequest());
        return isPossible ? Optional.of(Start.POSSIBLE) : Optional.empty();
    }

    private List<PathStep> find(Member member) {
        List<PathStep> found = new ArrayList<>();
        List<PathWrite> own = writes.apply(member).stream()
                .flatMap(write -> PoolTracer.of(graph).byReceiver(member, write).stream())
                .toList();
        for (PathWrite write : own) {
            Reach reach = writers.ofReceiver(member, write.at(), Optional.empty(), write.reach());
            for (Placement place : sorted(Placements.of(graph).of(member, write.at()))) {
                found.add(step(member, write.at(), place, reach, new PathStep.Own(write)));
            }
        }
        for (Link link : followed.computeIfAbsent(member.method(), key -> towardWrites(member))) {
            Map<Reach, List<PathStep>> known = ofLinks.computeIfAbsent(link, key -> new HashMap<>());
            leftBy(link.callee()).candidates(link).stream()
                    .filter(below -> below.open()
                            .filter(open -> types.isOfOtherEntity(link, open))
                            .isEmpty())
                    .forEach(below -> found.addAll(known.computeIfAbsent(below, key -> along(link, below))));
        }
        return found;
    }

    private List<Link> towardWrites(Member member) {
        TypedBody body = graph.body(member);
        List<Expression.Call> skipped = unfollowed(member);
        return body.syntax().calls().stream()
                .filter(call -> BodySyntax.position(skipped, call) < 0)
                .flatMap(call -> Links.of(graph).candidatesFrom(body, call))
                .filter(link -> mayReach(link.callee()) && compiled.follows(link))
                .toList();
    }

    private ReachIndex leftBy(Member callee) {
        Set<Reach> writes = reached.get(callee);
        ReachIndex known = indexes.get(callee);
        // On a cycle of calls, the writes change from round to round.
        if (known == null || !known.isOf(writes)) {
            known = new ReachIndex(graph, writes, ORDER);
            indexes.put(callee, known);
        }
        return known;
    }

    private List<PathStep> along(Link link, Reach below) {
        return types.narrow(link, below)
                .map(each -> onReceiver(link, each))
                .map(reach -> sorted(link.places()).stream()
                        .map(place -> step(link, place, reach, below))
                        .toList())
                .orElse(List.of());
    }

    private PathStep step(Link link, Placement place, Reach reach, Reach below) {
        Mention call = new Mention(link.caller(), link.call());
        PathStep.Call next = new PathStep.Call(link.callee(), below);
        if (!below.isUnchecked()
                || reach.open()
                        .filter(open -> !contexts.isChecked(link.caller()) || rules.leavesToCallers(call, open))
                        .isPresent()) {
            return step(link.caller(), link.call(), place, reach, next);
        }
        Reach checked = reach.of(reach.open().map(open -> open.unchecked(false)));
        return rules.rejects(call, below)
                ? new PathStep(
                        link.caller(),
                        link.call(),
                        checked.with(Cover.NONE),
                        Optional.of(Start.UNKNOWN),
                        new PathStep.Refused(below))
                : step(link.caller(), link.call(), place, checked, next);
    }

    /** A mapper or repository runs on the pool of the object on which it is called. */
    private Reach onReceiver(Link link, Reach reach) {
        boolean otherPool =
                link.callee().method().body().isEmpty() && !PoolTracer.of(graph).isOfJob(link.caller(), link.call());
        Reach seen = Trees.isItself(graph.body(link.caller()).receiver(link.call()))
                        && graph.body(link.caller()).targets(link.call()).contains(link.callee())
                ? reach
                : reach.throughProxy();
        return writers.ofReceiver(
                link.caller(), link.call(), Optional.of(link.callee()), otherPool ? seen.offJobConnection() : seen);
    }

    private PathStep step(Member member, Expression at, Placement place, Reach unchecked, PathStep.Next next) {
        Reach below = unchecked.with(checks.at(member, at, unchecked));
        Optional<Start> fixed = EntryPoints.of(graph).at(member, at, place);
        if (fixed.isPresent()) {
            return new PathStep(member, at, below, fixed, next);
        }
        Optional<JobCode.Kind> inferred = JobCode.of(graph.module()).at(graph.body(member), at);
        // A private helper that only jobs call is a part of them, whatever its class is.
        boolean ofJob = below.managed() && member.method().isPrivate() && contexts.isFenced(member, at);
        Reach reach = inferred.isEmpty() && !ofJob ? writers.cover(member, below) : below;
        if (place == Placement.ELSEWHERE && writers.areLeftBehind(member, at, reach)) {
            reach = reach.uncovered();
        }
        if (Placements.of(graph).leavesThread(member, place)) {
            reach = reach.beyondWriters().offJobConnection();
        } else if (place == Placement.CARRIED) {
            reach = Placements.of(graph).isAtEndOfTransaction(member, at) ? reach.afterCommit() : reach.beyondWriters();
        }
        if (inferred.isPresent() && !contexts.isFenced(member, at)) {
            return new PathStep(member, at, reach, inferred.map(Start::of), next);
        }
        return inJobCode(new PathStep(member, at, reach, Optional.empty(), next));
    }

    /** No non-job writer, whether it calls job code or is called by it, stands in for the fence. */
    private PathStep inJobCode(PathStep step) {
        Member member = step.member();
        JobCode code = JobCode.of(graph.module());
        Optional<JobCode.Kind> kind = code.of(member);
        Reach reach = step.reach();
        boolean hasClaim = code.hasClaim(member);
        if (EntryPoints.of(graph).isJob(member) || kind.isEmpty()) {
            return ended(step, reach, Optional.empty());
        } else if (reach.table().hasEpochColumn() && reach.isCovered()) {
            return ended(step, reach, kind.map(Start::of));
        } else if (hasClaim
                && reach.isCovered()
                && contexts.isChecked(member)
                && !contexts.isFenced(member, step.at())) {
            return ended(step, reach, Optional.of(Start.CLAIMED));
        }
        boolean needsJob = hasClaim
                || (kind.get() == JobCode.Kind.STEP
                        && EntryPoints.of(graph).of(member).isEmpty());
        return ended(step, needsJob ? reach.with(Cover.IMPOSSIBLE) : reach, Optional.empty());
    }

    /** Ends the path here if no caller can help, or if the member answers for the write with an allowance. */
    private PathStep ended(PathStep step, Reach reach, Optional<Start> start) {
        Member member = step.member();
        Optional<Start> end = start;
        if (end.isEmpty() && reach.isLost() && contexts.isChecked(member) && !mayBeChecked(member, reach)) {
            // A scheduled method that is also @Async needs its own lease, not its caller's.
            boolean async = Placements.of(graph).of(member, step.at()).equals(Set.of(Placement.SEPARATE));
            end = EntryPoints.of(graph)
                    .of(member)
                    .filter(entry -> async && entry.isBackground())
                    .or(() -> Optional.of(Start.ESCAPED));
        } else if (end.isEmpty()
                && !mayBeChecked(member, reach)
                && canFenceItself(step)
                && !mayBeAllowed(member, reach)) {
            end = Optional.of(Start.CLAIMED);
        } else if (end.isEmpty()
                && !reach.isCovered()
                && reach.check() != Reach.Check.PROVED
                && allows.test(member, reach.table(), Rule.UnfencedWrite)
                && !(contexts.isChecked(member) && reach.onJobConnection() && contexts.isFenced(member, step.at()))) {
            end = Optional.of(Start.UNKNOWN);
        } else if (end.isEmpty()) {
            end = ofUnknownType(step, reach);
        }
        return new PathStep(member, step.at(), reach, end, step.next());
    }

    /**
     * If no caller can tell the class of the written object, or which of many implementations it runs, the write is
     * reported once, here, rather than at each request that may reach it. Jobs are still told where they start.
     */
    private Optional<Start> ofUnknownType(PathStep step, Reach reach) {
        Member member = step.member();
        boolean unknown = reach.open().filter(OpenType::isUnknown).isPresent();
        if (reach.cover() != Cover.NONE
                || mayBeChecked(member, reach)
                || !contexts.isChecked(member)
                || !(unknown || types.isOneOfMany(member))) {
            return Optional.empty();
        }
        return contexts.at(member, step.at()).stream()
                .filter(each -> !each.foreign() && each.reason(reach.table()).isEmpty())
                .map(CallContexts.Context::start)
                .filter(start -> start == Start.REQUEST || start == Start.UNKNOWN)
                .min(Comparator.naturalOrder())
                .map(start -> unknown ? start : Start.UNKNOWN);
    }

    /** Whether only holders of a claim run a statement. It is the statement that must change then, not its callers. */
    private boolean canFenceItself(PathStep step) {
        if (!(step.next() instanceof PathStep.Own own)
                || own.write().ofStatement().isEmpty()
                || own.write().reach().managed()
                || !contexts.isChecked(step.member())) {
            return false;
        }
        Set<CallContexts.Context> all = contexts.at(step.member(), step.at());
        return !all.isEmpty() && all.stream().allMatch(each -> each.start().hasClaim());
    }

    /** Whether a caller has an allowance, so that the path must go on to it. */
    private boolean mayBeAllowed(Member member, Reach reach) {
        Predicate<Member> hasAllowance = each -> allows.test(each, reach.table(), Rule.UnfencedWrite);
        return !reach.table().hasEpochColumn()
                && !hasAllowance.test(member)
                && Links.of(graph).above(Stream.of(member)).stream().anyMatch(hasAllowance);
    }

    /** Whether a caller may check the claim in its transaction, so that the path must go on. */
    private boolean mayBeChecked(Member member, Reach reach) {
        return !reach.table().hasEpochColumn()
                && checks.isNeeded()
                && belowCheck.computeIfAbsent(
                        member,
                        key -> Links.of(graph).above(Stream.of(member)).stream().anyMatch(checks::mayCheck));
    }

    /** Whether a claim check fences a write on every path that is a job's, and there is such a path. */
    public boolean isChecked(PathStep write) {
        if (!mayBeChecked(write.member(), write.reach())) {
            return false;
        }
        List<PathStep> entries = Links.of(graph).above(Stream.of(write.member())).stream()
                .flatMap(member -> steps(member).stream())
                .filter(step -> step.reach().table().equals(write.reach().table())
                        && start(step).isPresent())
                .filter(step -> writes(step).stream()
                        .anyMatch(each ->
                                each.path().get(each.path().size() - 1).key().equals(write.key())))
                .toList();
        Predicate<PathStep> isProved = step -> step.reach().check() == Reach.Check.PROVED;
        return entries.stream().anyMatch(isProved)
                && entries.stream()
                        .filter(isProved.negate())
                        .allMatch(step ->
                                PathVerdict.of(step.reach(), start(step).orElseThrow()) == PathVerdict.ACCEPTED);
    }

    ClaimChecks checks() {
        return checks;
    }

    private static List<Placement> sorted(Set<Placement> places) {
        return places.stream().sorted().toList();
    }
}
