package dev.fencing.java.checks.paths;

import dev.fencing.finding.CallPaths;
import dev.fencing.finding.FaultKind;
import dev.fencing.finding.Finding;
import dev.fencing.finding.Fix;
import dev.fencing.finding.FixKind;
import dev.fencing.finding.ReportedEntryPoint;
import dev.fencing.finding.Rule;
import dev.fencing.finding.WriteSite;
import dev.fencing.java.checks.entities.OrmRules;
import dev.fencing.java.checks.entities.OrmRules.Fault;
import dev.fencing.java.checks.entities.OrmWrites;
import dev.fencing.java.claims.OwnTransactions;
import dev.fencing.java.flow.state.AllowanceAnnotation;
import dev.fencing.java.flow.state.Problem;
import dev.fencing.java.jobs.entities.OrmAnalysis;
import dev.fencing.java.jobs.execution.CallContexts;
import dev.fencing.java.jobs.execution.CallContexts.Context;
import dev.fencing.java.jobs.execution.HandlerMethods;
import dev.fencing.java.jobs.execution.Start;
import dev.fencing.java.jobs.paths.FindingPlacement;
import dev.fencing.java.jobs.paths.PathStep;
import dev.fencing.java.jobs.paths.PathVerdict;
import dev.fencing.java.jobs.paths.PathWrite;
import dev.fencing.java.jobs.paths.Paths;
import dev.fencing.java.jobs.paths.Reach;
import dev.fencing.java.jobs.paths.ReportedPath;
import dev.fencing.java.jobs.paths.UnclearInjection;
import dev.fencing.java.jobs.paths.WideCalls;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.reporting.file.FileFindings;
import dev.fencing.java.reporting.fixes.LeaseFixes;
import dev.fencing.java.reporting.fixes.PathFixes;
import dev.fencing.java.reporting.fixes.PathMessages;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.SourceFile;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.sqlrules.message.Language;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reports each path that {@link PathVerdict} does not accept, and lists the writes and entry points. The paths that
 * {@link FindingPlacement} brings to one place share a finding.
 */
public final class PathCheck {

    private record Group(PathVerdict verdict, Object cause, String allowedTable) {}

    /** The remedies that the paths to one place may need, in the order in which a finding names them. */
    private enum Need {
        OWN,
        THREAD,
        LEASE,
        WRITER
    }

    /** The message shows a definite write, and a request, because that is known not to be a job. */
    private static final Comparator<ReportedPath> SHOWN_FIRST = Comparator.comparing(
                    (ReportedPath route) -> route.step().rule() != Rule.UnfencedWrite)
            .thenComparing(PathCheck::need)
            .thenComparing(route -> route.isMoved() && route.start() != Start.REQUEST)
            .thenComparing(route -> route.isMoved() && route.start() == Start.ESCAPED)
            .thenComparingInt(route -> route.steps().size());

    private final CallGraph graph;
    private final CallContexts contexts;
    private final Paths paths;
    private final OwnTransactions ownTransactions;
    private final OrmRules rules;
    private final PathMessages messages;
    private final OrmAnalysis orm;
    private final PathEvidence descriptions;
    private final boolean checksEveryFile;
    private @Nullable FindingPlacement remedies;

    /**
     * Creates the check.
     *
     * @param checksEveryFile whether a path may be left to the file of its write
     */
    public PathCheck(OrmAnalysis orm, Paths paths, OwnTransactions ownTransactions, boolean checksEveryFile) {
        this.ownTransactions = ownTransactions;
        this.orm = orm;
        this.checksEveryFile = checksEveryFile;
        this.graph = orm.graph();
        this.contexts = orm.scopes();
        this.paths = paths;
        this.descriptions = new PathEvidence(orm, paths);
        this.rules = new OrmRules(orm);
        this.messages = new PathMessages(graph);
    }

    /** Adds the findings and writes of a file, and returns its entry points. */
    public List<ReportedEntryPoint> check(SourceFile file, FileFindings findings) {
        Set<ReportedEntryPoint> entries = new LinkedHashSet<>();
        for (Member member : graph.members(file)) {
            List<ReportedPath> beginning =
                    paths.steps(member).stream().flatMap(this::beginningAt).toList();
            List<ReportedPath> here = Stream.concat(
                            beginning.stream()
                                    .filter(route -> route.verdict() != PathVerdict.ACCEPTED && !isMoved(route)),
                            remedies().stream().flatMap(each -> each.in(member).stream()))
                    .sorted(SHOWN_FIRST)
                    .toList();
            Set<String> allowed = report(member, here, findings);
            beginning.stream()
                    .sorted(Comparator.comparing(ReportedPath::verdict).reversed())
                    .forEach(route -> entries.add(entryPoint(
                            route, route.verdict() != PathVerdict.ACCEPTED && allowed.contains(table(route)))));
            paths.steps(member).forEach(step -> list(step, findings));
            paths.unfollowed(member).forEach(call -> findings.put(tooWide(call).in(file)));
            new StoredWriterCheck(graph, paths).check(member, findings);
            ownTransactions.checkMismatches(member, findings);
        }
        return List.copyOf(entries);
    }

    /** Returns the paths from the jobs that run some code, whether or not they hold a lease. */
    public List<CallPaths.Entry> jobs(Mention code, String table) {
        return descriptions.jobs(code, table);
    }

    private static Problem tooWide(Expression.Call call) {
        return new Problem(
                Rule.UnverifiableWrite,
                call.span(),
                "This call may write a fenced table, and was not followed: the calls of '" + call.name()
                        + "' and the methods that they may run exceed " + WideCalls.LIMIT + ".",
                "Let the callers share one method that makes this call, or give the receiver a narrower type.");
    }

    private Optional<FindingPlacement> remedies() {
        if (checksEveryFile && remedies == null) {
            remedies = new FindingPlacement(orm, paths);
        }
        return Optional.ofNullable(remedies);
    }

    private boolean isMoved(ReportedPath route) {
        return !route.foreign()
                && remedies().filter(each -> each.areMoved(route.first())).isPresent();
    }

    private Stream<ReportedPath> beginningAt(PathStep step) {
        Reach reach = step.reach();
        Optional<ReportedPath> own =
                paths.start(step).map(start -> new ReportedPath(step, start, PathVerdict.of(reach, start), false));
        if (step.start().isPresent()
                || own.filter(path -> path.start() == Start.JOB).isPresent()) {
            return own.stream();
        }
        // The other module was checked before this one existed, so its paths are judged where they arrive.
        Stream<ReportedPath> foreign = contexts.fromOtherModules(step.member()).stream()
                .map(context -> new ReportedPath(
                        step,
                        context.start(),
                        PathVerdict.of(
                                context.reason(reach.table()).isPresent() ? reach.covered() : reach, context.start()),
                        true))
                .distinct()
                .sorted(Comparator.comparing(ReportedPath::start));
        return Stream.concat(own.stream(), foreign);
    }

    /** Adds a finding for each call of a member, and returns the tables whose findings an allowance covers. */
    private Set<String> report(Member member, List<ReportedPath> routes, FileFindings findings) {
        if (routes.isEmpty()) {
            return Set.of();
        }
        List<AllowanceAnnotation> allowances = findings.allowances(member);
        Predicate<ReportedPath> isAllowed = route -> allowances.stream()
                .anyMatch(each -> each.covers(route.step().reach().table().name()));
        boolean hasError =
                routes.stream().anyMatch(isAllowed.negate().and(route -> route.verdict() == PathVerdict.REJECTED));
        Map<Group, List<ReportedPath>> groups = routes.stream()
                // One annotation settles an unknown entry point, however many of its calls write.
                .filter(route -> route.verdict() == PathVerdict.REJECTED
                        || route.isMoved()
                        || !hasError
                        || isAllowed.test(route))
                .collect(Collectors.groupingBy(
                        route -> new Group(
                                route.verdict(),
                                route.verdict() == PathVerdict.REJECTED ? cause(route) : "",
                                isAllowed.test(route) ? table(route) : ""),
                        LinkedHashMap::new,
                        Collectors.toList()));
        Set<String> allowed = new HashSet<>();
        for (List<ReportedPath> group : groups.values()) {
            ReportedPath route = group.get(0);
            Finding finding = finding(group);
            Optional<AllowanceAnnotation> allowance = findings.add(allowances, finding);
            allowance.ifPresent(any -> allowed.add(table(route)));
            Set<Span> listed = new HashSet<>();
            for (ReportedPath rejected : group) {
                if (rejected.verdict() != PathVerdict.REJECTED
                        || !listed.add(rejected.step().at().span())) {
                    continue;
                }
                Optional<WriteSite> own = rejected.step().own().flatMap(PathWrite::site);
                WriteSite site = new WriteSite(
                                table(route),
                                own.map(WriteSite::kind).orElse("CALL"),
                                member.in().file().path(),
                                own.map(WriteSite::start).orElse(finding.start()),
                                WriteSite.Status.VIOLATING,
                                finding.rule().id())
                        .having(own.map(WriteSite::effect).orElse(WriteSite.Effect.OTHER))
                        .passing(group.stream()
                                .allMatch(each -> each.step().reach().isCovered()));
                findings.add(allowance.map(each -> site.allowed(each.reason())).orElse(site));
            }
        }
        return allowed;
    }

    /** One claim check settles all changes that a method makes to an entity, so they share a finding. */
    private Object cause(ReportedPath route) {
        PathStep step = route.step();
        return step.own()
                .filter(write -> PathEvidence.isDirtyCheck(write) && ownTransactions.areMeantToFence(route))
                .<Object>map(write -> List.of(write.subject(), table(route)))
                .orElse(step.at().span());
    }

    private Finding finding(List<ReportedPath> routes) {
        ReportedPath route = routes.get(0);
        PathStep step = route.step();
        Optional<Finding> ofStatement = step.own().flatMap(PathWrite::ofStatement);
        if (ownTransactions.areMeantToFence(route)) {
            return ownTransactions.unproved(
                    PathEvidence.at(step), route, PathMessages.calls(chain(route)), () -> descriptions.of(routes));
        } else if (ofStatement.isPresent() && route.start().hasClaim() && !route.foreign()) {
            // With a claim at hand, the statement can fence itself, and its own fix shows how.
            return ownTransactions
                    .fixOfWorker(route)
                    .map(ofStatement.get()::advising)
                    .orElse(ofStatement.get());
        }
        Finding at =
                PathEvidence.at(step).as(route.verdict() == PathVerdict.UNKNOWN ? Rule.UnknownEntryPoint : step.rule());
        String subject = step.own()
                .map(PathWrite::subject)
                .orElse(step.reach().open().isPresent() ? "This call may write" : "This call writes");
        Optional<Fault> fault = step.next() instanceof PathStep.Refused refused
                ? rules.fault(new Mention(step.member(), step.at()), refused.reach())
                : Optional.empty();
        if (fault.isPresent()) {
            return at.saying(
                    OrmWrites.message(subject, step.reach().table(), fault.get()),
                    fault.get().fix());
        }
        CallPaths evidence = descriptions.of(routes);
        long entryPoints = evidence.entries().stream()
                .map(entry -> List.of(entry.first().type(), entry.first().member()))
                .distinct()
                .count();
        String unused = messages.ifUnused(routes);
        Finding finding = at.saying(
                        messages.message(route, chain(route), subject, entryPoints) + unused,
                        ownTransactions.fixOfWorker(route).map(Fix::of).orElseGet(() -> fix(routes)))
                .ofKind(unused.isEmpty() ? faultKind(routes) : FaultKind.UNUSED_CODE)
                .along(evidence);
        return routes.stream().anyMatch(this::needsOnlyAttribute) ? finding.fixedBy(FixKind.ADMIT_REQUESTS) : finding;
    }

    private FaultKind faultKind(List<ReportedPath> routes) {
        boolean isOfInjection = routes.stream()
                .allMatch(each -> each.start() == Start.JOB
                        && !each.step().reach().table().hasEpochColumn()
                        && UnclearInjection.on(graph, chain(each)).isPresent());
        return isOfInjection ? FaultKind.UNCLEAR_INJECTION : FaultKind.OTHER;
    }

    /** Whether {@code requestsMayWrite} on the table would accept a path. */
    private boolean needsOnlyAttribute(ReportedPath route) {
        PathStep first = route.first();
        return !first.reach().table().hasEpochColumn()
                && !first.reach().table().requestsMayWrite()
                && first.reach().staysWithCaller()
                && first.start().isEmpty()
                && HandlerMethods.of(graph).contains(first.member());
    }

    /** Names each remedy that some of the routes need. Tasks that share a finding each need their own. */
    private Fix fix(List<ReportedPath> routes) {
        Map<Object, List<ReportedPath>> byNeed = routes.stream()
                .filter(route -> table(route).equals(table(routes.get(0))))
                .collect(Collectors.groupingBy(
                        route -> route.start() == Start.ESCAPED ? route.first().key() : need(route),
                        LinkedHashMap::new,
                        Collectors.toList()));
        Language language = PathMessages.language(routes.get(0).step().member());
        PathFixes own = new PathFixes(graph, contexts, paths, ownTransactions.areOnlyFence(), language);
        return byNeed.values().stream()
                .limit(LeaseFixes.LISTED)
                .map(group -> own.fix(group, chain(group.get(0))))
                .reduce(Fix.NONE, Fix::then);
    }

    private static Need need(ReportedPath route) {
        if (!route.isMoved()) {
            return route.verdict() == PathVerdict.REJECTED
                            && FindingPlacement.NO_JOB.contains(route.start())
                            && route.start() != Start.ESCAPED
                    ? Need.WRITER
                    : Need.OWN;
        }
        return route.lacksLease() ? Need.LEASE : route.start() == Start.JOB ? Need.THREAD : Need.WRITER;
    }

    private List<PathStep> chain(ReportedPath route) {
        return Stream.concat(
                        route.steps().stream(),
                        paths.writes(route.step()).get(0).path().stream().skip(1))
                .toList();
    }

    private static String table(ReportedPath route) {
        return route.step().table();
    }

    /** Lists a write if all of its paths are accepted. A rejected path is listed where it is reported. */
    private void list(PathStep step, FileFindings findings) {
        step.own().flatMap(PathWrite::site).ifPresent(site -> {
            Set<Context> all = contexts.at(step.member(), step.at());
            Reach reach = step.reach();
            List<String> reasons = all.stream()
                    .flatMap(each -> each.reason(reach.table()).stream())
                    .sorted()
                    .toList();
            if (paths.isChecked(step)) {
                findings.addUnlessListed(site.coveredBy(WriteSite.Cover.CLAIM_CHECK));
            } else if (all.stream()
                    .allMatch(each -> each.isFenced()
                            ? PathVerdict.of(reach, each.start()) == PathVerdict.ACCEPTED
                            : each.reason(reach.table()).isPresent()
                                    || (reach.isCovered() && !each.start().isBackground()))) {
                findings.addUnlessListed(
                        CallContexts.areFenced(all)
                                ? site.coveredBy(WriteSite.Cover.JOB)
                                : all.isEmpty()
                                        ? site.allowed("No caller in this module")
                                                .coveredBy(WriteSite.Cover.UNCALLED)
                                        : site.ofNonJobWriter(
                                                reasons.stream().findFirst().orElse("inherited by a non-job writer")));
            }
        });
    }

    private ReportedEntryPoint entryPoint(ReportedPath path, boolean allowed) {
        PathStep step = path.step();
        ReportedEntryPoint.Status status = switch (path.verdict()) {
            case ACCEPTED ->
                path.start() == Start.JOB
                                || path.start() == Start.ASSUMED
                                || step.reach().check() == Reach.Check.PROVED
                        ? ReportedEntryPoint.Status.FENCED
                        : ReportedEntryPoint.Status.NOT_A_JOB;
            case UNKNOWN -> ReportedEntryPoint.Status.UNKNOWN;
            case REJECTED -> ReportedEntryPoint.Status.UNFENCED;
        };
        return new ReportedEntryPoint(
                step.table(),
                step.member().sourceName(),
                PathMessages.kind(path),
                allowed ? ReportedEntryPoint.Status.ALLOWED : status,
                step.member().in().file().path(),
                step.member().method().span().start(),
                path.start() == Start.REQUEST || path.start() == Start.HANDLER);
    }
}
