package dev.fencing.code.checks.paths;

import dev.fencing.code.calls.CallGraph;
import dev.fencing.code.checks.entities.OrmCheck;
import dev.fencing.code.execution.EntryPoints;
import dev.fencing.code.execution.JobCode;
import dev.fencing.code.execution.Links;
import dev.fencing.code.execution.Start;
import dev.fencing.code.paths.CodeSummaries;
import dev.fencing.code.paths.Paths;
import dev.fencing.code.paths.Reach;
import dev.fencing.code.paths.ReachedWrite;
import dev.fencing.code.paths.Route;
import dev.fencing.code.paths.Step;
import dev.fencing.code.paths.Write;
import dev.fencing.code.resolve.Member;
import dev.fencing.code.state.Problem;
import dev.fencing.code.tree.Expression;
import dev.fencing.rule.CallPaths;
import dev.fencing.rule.CallPaths.Origin;
import dev.fencing.rule.CallPaths.Place;
import dev.fencing.rule.CodeSummary;
import dev.fencing.rule.Finding;
import dev.fencing.rule.Indirection;
import dev.fencing.rule.Rule;
import java.util.AbstractList;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Describes the entry points and writes of a finding, for reports and baselines. */
final class PathEvidence {

    /** A member that leads to a task, with its calls from there. */
    private record Caller(Member member, List<Links.Link> calls) {}

    private record Beginning(Origin origin, List<Links.Link> calls, List<CallPaths.Job> jobs) {}

    private final CallGraph graph;
    private final Paths paths;
    private final IdentityHashMap<Object, List<Beginning>> beginnings = new IdentityHashMap<>();
    private final Map<Step.Key, CodeSummary> writes = new HashMap<>();
    private final JobNames jobs;

    PathEvidence(CallGraph graph, Paths paths) {
        this.jobs = new JobNames(graph);
        this.graph = graph;
        this.paths = paths;
    }

    /** The first route is the one that the message shows. */
    CallPaths of(List<Route> routes) {
        Map<Step.Key, List<Route>> byStep = routes.stream()
                .collect(Collectors.groupingBy(route -> route.step().key(), LinkedHashMap::new, Collectors.toList()));
        return new CallPaths(
                routes.stream().flatMap(this::entries).toList(),
                byStep.values().stream()
                        .flatMap(same -> paths.writes(same.get(0).step()).stream()
                                .flatMap(write -> summarised(write, same)
                                        .map(place -> new CallPaths.Write(
                                                write.step().table(),
                                                place,
                                                write.step().own().flatMap(Write::sql),
                                                places(write.path()),
                                                places(write.others()),
                                                indirection(write)))))
                        .toList());
    }

    /** Returns the place of a write, once for each statement that it runs on some routes. */
    private Stream<Place> summarised(ReachedWrite reached, List<Route> routes) {
        Step step = reached.step();
        Write write = step.own().orElseGet(() -> new Write(step.at(), step.reach()));
        CodeSummaries summaries = CodeSummaries.of(graph);
        Stream<CodeSummary> all;
        if (CodeSummaries.hasComputedPart(write)) {
            all = routes.stream()
                    .map(route -> Stream.concat(route.steps().stream(), reached.path().stream())
                            .toList())
                    .map(calls -> summaries.of(step.member(), write, calls));
        } else if (write.site()
                .filter(site -> site.kind().equals(OrmCheck.DIRTY_CHECK))
                .isPresent()) {
            // Each attribute counts on its own, so that setters can be gathered in a helper.
            all = write.statements().stream()
                    .map(each -> summaries.of(step.member(), write.running(List.of(each)), List.of()));
        } else {
            all = Stream.of(writes.computeIfAbsent(step.key(), key -> summaries.of(step.member(), write, List.of())));
        }
        return all.distinct().map(each -> place(step.member(), at(step).in(each)));
    }

    private static Optional<Indirection> indirection(ReachedWrite write) {
        return Indirection.ofAll(Stream.concat(
                        Stream.of(write.path().get(write.path().size() - 1)), write.others().stream())
                .map(step -> step.own().flatMap(Write::indirection)));
    }

    /** Returns a finding at a step, without a message. That of a SQL statement has the statement's range and digest. */
    static Finding at(Step step) {
        return step.own()
                .flatMap(Write::ofStatement)
                .map(Finding::withoutEdits)
                .orElseGet(() -> at(step.member(), step.at(), step.table()))
                .as(step.rule());
    }

    private static Finding at(Member member, Expression code, String table) {
        return new Problem(Rule.UnfencedWrite, code.span(), Optional.of(table), "", Optional.empty())
                .in(member.in().file());
    }

    private CallPaths.Entry entry(Route route) {
        Step first = route.first();
        boolean inJobCode = JobCode.covers(graph, first.member(), first.at());
        Origin origin = route.foreign()
                ? Origin.UNSEEN
                : inJobCode || mayBeJob(first.member(), route.start()) ? Origin.JOB : Origin.OTHER;
        // An unknown entry point is shown at only one of its calls.
        List<Step> others = route.verdict() == Reach.Verdict.UNKNOWN ? paths.steps(first.member()) : List.of();
        return new CallPaths.Entry(
                origin,
                first.table(),
                places(route.steps()),
                places(others),
                origin == Origin.JOB ? jobs.at(first.member(), first.at()) : List.of());
    }

    private boolean mayBeJob(Member member, Start start) {
        return switch (start) {
            case REQUEST, EVENT, NON_JOB, UNCALLED, ASSUMED -> false;
            case UNKNOWN -> EntryPoints.of(graph).mayBeJob(member);
            case ESCAPED ->
                EntryPoints.of(graph)
                        .of(member)
                        .filter(own -> own != start && mayBeJob(member, own))
                        .isPresent();
            case JOB, SCHEDULED, LISTENER, STEP, LOOP, SHUTDOWN, CLAIMED, UNPROXIED, UNFENCED -> true;
        };
    }

    private Stream<CallPaths.Entry> entries(Route route) {
        List<CallPaths.Entry> above = route.start() == Start.ESCAPED && !route.foreign() ? above(route) : List.of();
        return above.isEmpty()
                        || EntryPoints.of(graph).of(route.first().member()).isPresent()
                ? Stream.concat(Stream.of(entry(route)), above.stream())
                : above.stream();
    }

    /** A path ends where it leaves its thread, so the entry points that lead there are searched for separately. */
    private List<CallPaths.Entry> above(Route route) {
        String table = route.first().table();
        Member member = route.first().member();
        List<Place> below = places(route.steps());
        return beginnings.computeIfAbsent(member.method(), key -> above(member)).stream()
                .map(each -> new CallPaths.Entry(
                        each.origin(),
                        table,
                        onDemand(
                                each.calls().size() + below.size(),
                                i -> i < each.calls().size()
                                        ? place(each.calls().get(i), table)
                                        : below.get(i - each.calls().size())),
                        List.of(),
                        each.jobs()))
                .toList();
    }

    private List<Beginning> above(Member task) {
        List<Beginning> found = new ArrayList<>();
        Set<Member> seen = new HashSet<>(Set.of(task));
        Deque<Caller> pending = new ArrayDeque<>(List.of(new Caller(task, List.of())));
        while (!pending.isEmpty()) {
            Caller callee = pending.pop();
            List<Links.Link> links = EntryPoints.of(graph).isJob(callee.member())
                    ? List.of()
                    : Links.of(graph).to(callee.member());
            for (Links.Link link : links) {
                Member caller = link.caller();
                boolean isNew = seen.add(caller);
                // Each of a method's calls may belong to another task that it registers.
                if (caller.isCompiled() || (!isNew && !JobCode.covers(graph, caller, link.call()))) {
                    continue;
                }
                List<Links.Link> calls =
                        Stream.concat(Stream.of(link), callee.calls().stream()).toList();
                Optional<Start> start = JobCode.of(graph.module())
                        .at(graph.body(caller), link.call())
                        .map(Start::of)
                        .or(() -> EntryPoints.of(graph).of(caller));
                start.ifPresent(each -> found.add(
                        mayBeJob(caller, each)
                                ? new Beginning(Origin.JOB, calls, jobs.at(caller, link.call()))
                                : new Beginning(Origin.OTHER, calls, List.of())));
                if (isNew) {
                    pending.add(new Caller(caller, calls));
                }
            }
        }
        return found;
    }

    private static List<Place> places(List<Step> steps) {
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

    private static Place place(Step step) {
        return place(step.member(), at(step));
    }

    private static Place place(Member member, Finding at) {
        return new Place(
                member.className(),
                CodeSummaries.name(member),
                member.in().file().text(),
                at);
    }
}
