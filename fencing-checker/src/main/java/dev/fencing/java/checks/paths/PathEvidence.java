package dev.fencing.java.checks.paths;

import dev.fencing.finding.CallPaths;
import dev.fencing.finding.CallPaths.Origin;
import dev.fencing.finding.CallPaths.Place;
import dev.fencing.finding.CodeSummary;
import dev.fencing.finding.EntityOperations;
import dev.fencing.finding.Finding;
import dev.fencing.finding.Indirection;
import dev.fencing.finding.Rule;
import dev.fencing.java.checks.entities.OrmWrites;
import dev.fencing.java.checks.paths.EntryPointsAbove.Beginning;
import dev.fencing.java.flow.state.Problem;
import dev.fencing.java.jobs.entities.EntityOrigins;
import dev.fencing.java.jobs.entities.OrmAnalysis;
import dev.fencing.java.jobs.execution.EntryPoints;
import dev.fencing.java.jobs.execution.Links;
import dev.fencing.java.jobs.execution.Start;
import dev.fencing.java.jobs.paths.CodeSummaryBuilder;
import dev.fencing.java.jobs.paths.PathStep;
import dev.fencing.java.jobs.paths.PathVerdict;
import dev.fencing.java.jobs.paths.PathWrite;
import dev.fencing.java.jobs.paths.Paths;
import dev.fencing.java.jobs.paths.ReachedWrite;
import dev.fencing.java.jobs.paths.ReportedPath;
import dev.fencing.java.libraries.ManagedEntities;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.mapping.Entities;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.syntax.tree.Expression;
import java.util.AbstractList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Describes the entry points and writes of a finding, for reports and baselines. */
final class PathEvidence {

    private final EntityOrigins copies;
    private final CallGraph graph;
    private final Paths paths;

    private final Map<PathStep.Key, CodeSummary> writes = new HashMap<>();
    private final EntryPointsAbove beginnings;

    PathEvidence(OrmAnalysis orm, Paths paths) {
        this.copies = orm.origins().withCopies();
        this.graph = orm.graph();
        this.beginnings = new EntryPointsAbove(graph);
        this.paths = paths;
    }

    /** The first route is the one that the message shows. */
    CallPaths of(List<ReportedPath> routes) {
        Map<PathStep.Key, List<ReportedPath>> byStep = routes.stream()
                .collect(Collectors.groupingBy(route -> route.step().key(), LinkedHashMap::new, Collectors.toList()));
        return new CallPaths(
                routes.stream().flatMap(this::entries).toList(),
                byStep.values().stream()
                        .flatMap(same -> paths.writes(same.get(0).step()).stream()
                                .flatMap(write -> summarised(write, same)
                                        .map(place -> new CallPaths.Write(
                                                write.step().table(),
                                                place,
                                                write.step().own().flatMap(PathWrite::sql),
                                                places(write.path()),
                                                places(write.others()),
                                                indirection(write)))))
                        .toList());
    }

    /** Returns the place of a write, once for each statement that it runs on some routes. */
    private Stream<Place> summarised(ReachedWrite reached, List<ReportedPath> routes) {
        PathStep step = reached.step();
        PathWrite write = step.own().orElseGet(() -> new PathWrite(step.at(), step.reach()));
        CodeSummaryBuilder summaries = CodeSummaryBuilder.of(graph);
        Stream<CodeSummary> all;
        if (CodeSummaryBuilder.hasComputedPart(write)) {
            all = routes.stream()
                    .map(route -> Stream.concat(route.steps().stream(), reached.path().stream())
                            .toList())
                    .map(calls -> summaries.of(step.member(), write, calls));
        } else if (isDirtyCheck(write)) {
            List<String> callees = write.at() instanceof Expression.Call call
                    ? graph.body(step.member()).targets(call).stream()
                            .map(CodeSummaryBuilder::name)
                            .toList()
                    : List.of();
            // Each attribute counts on its own, so that setters can be gathered in a helper.
            all = write.statements().stream()
                    .map(each -> summaries.of(step.member(), write.running(List.of(each)), List.of()))
                    .map(each -> each.madeBy(callees));
        } else {
            all = Stream.of(writes.computeIfAbsent(step.key(), key -> summaries.of(step.member(), write, List.of())));
        }
        String operation = operation(
                reached, new SavedObjects(graph, copies, paths, routes.get(0).step()));
        return all.distinct().map(each -> place(step.member(), at(step).in(each.as(operation))));
    }

    /** Returns the one operation on an entity that a write certainly is, or else nothing. */
    private String operation(ReachedWrite write, SavedObjects saved) {
        List<String> all = ends(write).map(this::operation).distinct().toList();
        if (all.size() != 1
                || write.step().rule() == Rule.UnverifiableWrite
                || indirection(write).isPresent()) {
            return "";
        }
        return all.get(0).equals(EntityOperations.SAVE) && ends(write).anyMatch(saved::includeNew)
                ? EntityOperations.SAVE_NEW
                : all.get(0);
    }

    private String operation(PathStep step) {
        if (step.own().filter(PathEvidence::isDirtyCheck).isPresent()) {
            return EntityOperations.CHANGE;
        } else if (step.own().filter(own -> own.statements().isEmpty()).isPresent()
                && step.reach().managed()
                && step.at() instanceof Expression.Call call
                && call.arguments().size() == 1) {
            String type =
                    graph.body(step.member()).type(call.arguments().get(0)).name();
            return ManagedEntities.operation(
                    call.name(), !Entities.of(graph.module()).below(type).isEmpty());
        }
        return "";
    }

    static boolean isDirtyCheck(PathWrite write) {
        return write.site()
                .filter(site -> site.kind().equals(OrmWrites.DIRTY_CHECK))
                .isPresent();
    }

    private static Stream<PathStep> ends(ReachedWrite write) {
        return Stream.concat(Stream.of(write.path().get(write.path().size() - 1)), write.others().stream());
    }

    private static Optional<Indirection> indirection(ReachedWrite write) {
        return Indirection.ofAll(ends(write).map(step -> step.own().flatMap(PathWrite::indirection)));
    }

    /** Returns a finding at a step, without a message. That of a SQL statement has the statement's range and digest. */
    static Finding at(PathStep step) {
        return step.own()
                .flatMap(PathWrite::ofStatement)
                .map(Finding::withoutEdits)
                .orElseGet(() -> at(step.member(), step.at(), step.table()))
                .as(step.rule());
    }

    private static Finding at(Member member, Expression code, String table) {
        return new Problem(Rule.UnfencedWrite, code.span(), Optional.of(table), "", Optional.empty())
                .in(member.in().file());
    }

    private CallPaths.Entry entry(ReportedPath route) {
        PathStep first = route.first();
        Beginning start = route.foreign()
                ? new Beginning(Origin.UNSEEN, List.of(), List.of(), false)
                : beginnings.at(new Mention(first.member(), first.at()), route.start());
        // An unknown entry point is shown at only one of its calls.
        List<PathStep> others = route.verdict() == PathVerdict.UNKNOWN ? paths.steps(first.member()) : List.of();
        return new CallPaths.Entry(
                start.origin(), first.table(), places(route.steps()), places(others), start.jobs(), start.uncalled());
    }

    private Stream<CallPaths.Entry> entries(ReportedPath route) {
        List<CallPaths.Entry> above = route.start() == Start.ESCAPED && !route.foreign() ? above(route) : List.of();
        return above.isEmpty()
                        || EntryPoints.of(graph).of(route.first().member()).isPresent()
                ? Stream.concat(Stream.of(entry(route)), above.stream())
                : above.stream();
    }

    /** A path ends where it leaves its thread, so the entry points that lead there are searched for separately. */
    private List<CallPaths.Entry> above(ReportedPath route) {
        List<Place> below = places(route.steps());
        return beginnings.above(route.first().member()).stream()
                .map(each -> entry(each, route.first().table(), below))
                .toList();
    }

    /** Returns the paths from the jobs that run some code. */
    List<CallPaths.Entry> jobs(Mention code, String table) {
        List<Place> below = List.of(place(code.member(), at(code.member(), code.at(), table)));
        return beginnings.ofJobs(code).map(each -> entry(each, table, below)).toList();
    }

    private static CallPaths.Entry entry(Beginning start, String table, List<Place> below) {
        List<Links.Link> calls = start.calls();
        return new CallPaths.Entry(
                start.origin(),
                table,
                onDemand(
                        calls.size() + below.size(),
                        i -> i < calls.size() ? place(calls.get(i), table) : below.get(i - calls.size())),
                List.of(),
                start.jobs(),
                start.uncalled());
    }

    private static List<Place> places(List<PathStep> steps) {
        return steps.stream().map(PathEvidence::place).toList();
    }

    /** Each table has its own copy of every path, and nearly all are never shown. */
    private static List<Place> onDemand(int size, IntFunction<Place> places) {
        return new AbstractList<>() {
            @Override
            public Place get(int index) {
                return places.apply(index);
            }

            @Override
            public int size() {
                return size;
            }
        };
    }

    private static Place place(Links.Link link, String table) {
        return place(link.caller(), at(link.caller(), link.call(), table));
    }

    private static Place place(PathStep step) {
        return place(step.member(), at(step));
    }

    private static Place place(Member member, Finding at) {
        return new Place(
                member.className(),
                CodeSummaryBuilder.name(member),
                member.in().file().text(),
                at);
    }
}
