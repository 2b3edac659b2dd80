package dev.fencing.java.jobs.paths;

import dev.fencing.java.jobs.entities.OrmAnalysis;
import dev.fencing.java.jobs.execution.CallContexts;
import dev.fencing.java.jobs.execution.EntryPoints;
import dev.fencing.java.jobs.execution.MemberRoles;
import dev.fencing.java.jobs.execution.Start;
import dev.fencing.java.jobs.paths.Reach.Cover;
import dev.fencing.java.program.resolve.Member;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides where each path that is not accepted is reported: where its remedy goes. The paths that one change settles
 * then share one finding. A path that none of these rules moves is reported where it begins.
 *
 * <p>The rules only decide where a path is reported, never whether it is.
 */
public final class FindingPlacement {

    /**
     * If entry points in more files than this pass through one place, the place is reported instead of each of them.
     */
    private static final int MANY_FILES = 10;

    /** If more methods than this give a generic helper an object of unknown class, the helper is reported. */
    private static final int MANY_METHODS = 3;

    /** The starts of code that is not known to be a job. */
    public static final Set<Start> NO_JOB = Set.of(Start.REQUEST, Start.EVENT, Start.UNKNOWN, Start.ESCAPED);

    private final Paths paths;
    private final CallContexts contexts;
    private final EntryPoints entries;
    private final MemberRoles roles;
    private final Set<PathStep.Key> moved = new HashSet<>();
    private final Map<Member, List<ReportedPath>> routes = new HashMap<>();

    public FindingPlacement(OrmAnalysis orm, Paths paths) {
        this.paths = paths;
        this.contexts = orm.scopes();
        this.entries = EntryPoints.of(orm.graph());
        this.roles = new MemberRoles(orm.graph().module());
        List<ReportedPath> all =
                paths.checkedMembers().flatMap(this::beginningIn).toList();
        toTransactions(all);
        toGenericHelpers(all);
        toServices(all);
        toOtherThreads(all);
        toSharedWrites(all);
    }

    /** Returns the routes that have been moved to a member. */
    public List<ReportedPath> in(Member member) {
        return routes.getOrDefault(member, List.of());
    }

    /** Whether the paths that begin at a step are reported further down. */
    public boolean areMoved(PathStep step) {
        return moved.contains(step.key());
    }

    /**
     * A transaction that fails to check its claim is at fault, and not the worker that calls it. But if another caller
     * gets the same code right, this call is wrong.
     */
    private void toTransactions(List<ReportedPath> all) {
        Paths.ClaimChecks checks = paths.checks();
        if (!checks.isNeeded()) {
            return;
        }
        Set<Member> proper = paths.reachingWrites().stream()
                .filter(member -> contexts.isChecked(member) && checks.mayCheck(member))
                .flatMap(paths::stepsUnlessFailing)
                .filter(step -> step.reach().check() == Reach.Check.PROVED
                        && step.next() instanceof PathStep.Call call
                        && call.reach().check() != Reach.Check.PROVED)
                .flatMap(step -> paths.writes(step).stream())
                .flatMap(write -> write.path().stream().skip(1))
                .map(PathStep::member)
                .collect(Collectors.toSet());
        move(
                all,
                route -> !route.first().reach().table().hasEpochColumn()
                        && route.start().hasClaim(),
                (step, call) -> hasSource(call)
                        && call.reach().check() != Reach.Check.PROVED
                        && !proper.contains(call.callee())
                        && checks.isAtFault(step.member(), step.at(), call.callee()),
                found -> found);
    }

    /** What is unknown about the objects of many callers is a property of the helper that they share. */
    private void toGenericHelpers(List<ReportedPath> all) {
        move(
                all,
                route -> route.first().reach().open().isPresent() && route.verdict() == PathVerdict.REJECTED,
                (step, call) -> call.reach().open().isPresent() && hasSource(call),
                found -> count(found, route -> route.first().member()) > MANY_METHODS ? found : List.of());
    }

    /** One {@code @NonJobWriter} on the service that writes settles the paths of all code that is not a job. */
    private void toServices(List<ReportedPath> all) {
        BiPredicate<PathStep, PathStep.Call> above = (step, call) -> isAboveWrite(call)
                && !call.reach().isCovered()
                && roles.fencedWrite(call.callee()).isEmpty()
                && (call.reach().cover() == Cover.NONE || !roles.isJob(call.callee()));
        move(all, this::needsWriter, above, FindingPlacement::ifMany);
        move(all, this::needsWriter, above.and((step, call) -> !hasProperCallers(call)), found -> found);
    }

    /**
     * A job's lease does not help a non-job writer on another thread, so the call that leaves the thread is the cause.
     */
    private void toOtherThreads(List<ReportedPath> all) {
        move(
                all,
                route -> route.first().reach().isCovered()
                        && !route.first().reach().onJobConnection()
                        && (route.start() == Start.JOB || isOneOfMany(route)),
                (step, call) -> hasSource(call)
                        && call.reach().isCovered()
                        && !call.reach().onJobConnection(),
                found -> {
                    List<ReportedPath> fenced = found.stream()
                            .filter(route -> route.start() == Start.JOB)
                            .toList();
                    return Stream.concat(
                                    fenced.size() > 1 ? fenced.stream() : Stream.empty(),
                                    ifMany(found).stream().filter(route -> route.start() != Start.JOB))
                            .toList();
                });
    }

    private void toSharedWrites(List<ReportedPath> all) {
        move(
                all,
                this::isOneOfMany,
                (step, call) -> isAboveWrite(call)
                        && call.reach().isCovered() == step.reach().isCovered(),
                FindingPlacement::ifMany);
    }

    /**
     * Moves the wanted routes down.
     *
     * @param taken selects from the routes to one step those that may be reported there. A route is moved only if every
     *     step at which it stops takes it, so that no write is lost.
     */
    private void move(
            List<ReportedPath> all,
            Predicate<ReportedPath> wanted,
            BiPredicate<PathStep, PathStep.Call> passes,
            UnaryOperator<List<ReportedPath>> taken) {
        List<ReportedPath> candidates = all.stream()
                .filter(route -> !areMoved(route.first()))
                .filter(wanted)
                .toList();
        List<List<ReportedPath>> stops = new PathDescent(paths, candidates, passes).routes();
        Map<PathStep.Key, Integer> refusals = new HashMap<>();
        for (List<ReportedPath> found : stops) {
            found.forEach(route -> refusals.merge(route.first().key(), 1, Integer::sum));
            taken.apply(found).forEach(route -> refusals.merge(route.first().key(), -1, Integer::sum));
        }
        stops.stream()
                .flatMap(List::stream)
                .filter(route ->
                        route.isMoved() && refusals.getOrDefault(route.first().key(), 0) == 0)
                .forEach(route -> {
                    moved.add(route.first().key());
                    routes.computeIfAbsent(route.step().member(), key -> new ArrayList<>())
                            .add(route);
                });
    }

    /** Known jobs are counted apart, so that other code does not hide a few of them. */
    private static List<ReportedPath> ifMany(List<ReportedPath> found) {
        return found.stream().collect(Collectors.partitioningBy(ReportedPath::lacksLease)).values().stream()
                .filter(group ->
                        count(group, route -> route.first().member().in().file().path()) > MANY_FILES)
                .flatMap(List::stream)
                .toList();
    }

    private static long count(List<ReportedPath> found, Function<ReportedPath, ?> by) {
        return found.stream().map(by).distinct().count();
    }

    private Stream<ReportedPath> beginningIn(Member member) {
        try {
            return paths.steps(member).stream()
                    .flatMap(step -> paths.start(step).stream()
                            .map(start -> new ReportedPath(step, start, PathVerdict.of(step.reach(), start), false)))
                    .filter(route -> route.verdict() != PathVerdict.ACCEPTED && !paths.isAllowed(route))
                    .toList()
                    .stream();
        } catch (RuntimeException | StackOverflowError e) {
            // It fails again when the member's own file is checked, and must not cost the other files their check.
            return Stream.empty();
        }
    }

    /** Whether a route has a remedy of its own, and is moved only in the company of many others. */
    private boolean isOneOfMany(ReportedPath route) {
        return !route.first().reach().table().hasEpochColumn()
                && (route.lacksLease() || (route.start() == Start.UNKNOWN && route.verdict() == PathVerdict.UNKNOWN));
    }

    /** A path stays where it begins if something is wrong there: a job, or a writer, has left its thread. */
    private boolean needsWriter(ReportedPath route) {
        PathStep step = route.first();
        if (route.start() != Start.ESCAPED) {
            return NO_JOB.contains(route.start()) && !step.reach().isCovered();
        }
        return !entries.isJob(step.member())
                && Stream.concat(contexts.of(step.member()).stream(), contexts.at(step.member(), step.at()).stream())
                        .allMatch(each -> NO_JOB.contains(each.start())
                                && each.start() != Start.ESCAPED
                                && each.reason(step.reach().table()).isEmpty());
    }

    /** Whether a callee may write the table whoever calls it, which a mapper or generic code does not. */
    private boolean isAboveWrite(PathStep.Call call) {
        return hasSource(call) && call.reach().open().map(OpenType::isUnknown).orElse(true);
    }

    private boolean hasSource(PathStep.Call call) {
        return call.callee().hasBody() && contexts.isChecked(call.callee()) && !entries.isDeclaration(call.callee());
    }

    /** If a method is already used correctly, it is this call of it that is wrong. */
    private boolean hasProperCallers(PathStep.Call call) {
        return call.reach().cover() == Cover.NONE
                && contexts.of(call.callee()).stream()
                        .anyMatch(each -> each.isFenced()
                                || each.reason(call.reach().table()).isPresent());
    }
}
