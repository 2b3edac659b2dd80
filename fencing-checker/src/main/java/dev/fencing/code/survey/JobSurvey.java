package dev.fencing.code.survey;

import dev.fencing.code.calls.CallGraph;
import dev.fencing.code.checks.advice.PathMessages;
import dev.fencing.code.checks.jobs.EffectCalls;
import dev.fencing.code.entity.OrmAnalysis;
import dev.fencing.code.execution.BatchParts;
import dev.fencing.code.execution.JobCode;
import dev.fencing.code.models.orm.EntityQueries;
import dev.fencing.code.paths.OpenType;
import dev.fencing.code.paths.Paths;
import dev.fencing.code.paths.Step;
import dev.fencing.code.resolve.Member;
import dev.fencing.code.resolve.Names;
import dev.fencing.code.summary.MethodSummaries;
import dev.fencing.code.survey.JobList.Run;
import dev.fencing.code.tree.Span;
import dev.fencing.rule.Finding;
import dev.fencing.rule.Rule;
import dev.fencing.rule.SurveyedJob;
import dev.fencing.rule.SurveyedJob.Written;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the paths, effects and findings of a finished check from the side of each job. */
public final class JobSurvey {
    private static final Set<Rule> UNCLEAR = Set.of(Rule.UnverifiableSql, Rule.UnverifiableWrite, Rule.UnparsableSql);

    /** A path through more classes than this leads into shared code, whose conditions often exclude the job's data. */
    private static final int NEAR = 5;

    /**
     * A step, and the methods that lead to it.
     *
     * @param isTold whether one of the methods has told the class of the written object
     * @param flushes whether a change to an entity is likely to be stored here
     */
    private record Trail(Step step, List<Member> calls, boolean isTold, boolean flushes) {}

    private final OrmAnalysis orm;
    private final CallGraph graph;
    private final Paths paths;
    private final StoredValues stored;

    public JobSurvey(OrmAnalysis orm, Paths paths, EntityQueries queries, MethodSummaries summaries) {
        this.orm = orm;
        this.graph = orm.graph();
        this.paths = paths;
        this.stored = new StoredValues(orm, queries, summaries);
    }

    public List<SurveyedJob> jobs(List<Finding> findings) {
        Map<String, List<Finding>> unclear = findings.stream()
                .filter(each -> UNCLEAR.contains(each.rule()) && each.paths().isEmpty())
                .collect(Collectors.groupingBy(Finding::path));
        Map<Member, Run> runs = new LinkedHashMap<>();
        new JobList(graph)
                .all(paths).stream()
                        .filter(run -> orm.scopes().isChecked(run.job().member()))
                        .forEach(run -> runs.put(run.job().member(), run));
        Set<Member> wiring = runs.values().stream()
                .filter(run -> isWiring(run, unclear))
                .map(run -> run.job().member())
                .collect(Collectors.toSet());
        runs.keySet().removeAll(wiring);
        runs.values().forEach(run -> run.jobs().removeAll(wiring));
        return runs.values().stream().map(run -> describe(run, unclear)).toList();
    }

    /** A bean that only reads for a batch job or assembles it is no job: the parts that write are listed. */
    private boolean isWiring(Run run, Map<String, List<Finding>> findings) {
        if (!new BatchParts(graph).isBean(run.job().member())) {
            return false;
        }
        SurveyedJob job = describe(run, findings);
        return job.tables().isEmpty()
                && job.effects().isEmpty()
                && job.unclear().isEmpty();
    }

    private SurveyedJob describe(Run run, Map<String, List<Finding>> findings) {
        Member entry = run.job().member();
        Set<Member> unclear = run.callers().keySet().stream()
                .filter(member -> findings.getOrDefault(member.in().file().path(), List.of()).stream()
                        .anyMatch(each -> member.method().span().contains(new Span(each.start(), each.start()))))
                .collect(Collectors.toCollection(LinkedHashSet::new));
        List<Written> all = tables(run, unclear);
        long near =
                Math.max(NEAR, all.stream().mapToLong(JobSurvey::classes).min().orElse(0) + 1);
        List<String> effects = run.callers().keySet().stream()
                .map(graph::body)
                .flatMap(body -> body.syntax().calls().stream()
                        .filter(call -> EffectCalls.sends(body, call)
                                && (!body.member().equals(entry)
                                        || run.job().code().test(call)))
                        .map(call -> EffectCalls.name(body.owner(call), call.name())))
                .distinct()
                .toList();
        return new SurveyedJob(
                PathMessages.name(entry),
                run.job().kind(),
                entry.in().file().path(),
                entry.method().span().start(),
                run.job().protection(),
                all.stream().filter(each -> classes(each) <= near).toList(),
                all.stream()
                        .filter(each -> classes(each) > near)
                        .map(Written::table)
                        .toList(),
                effects,
                names(run.jobs()),
                names(unclear));
    }

    private static long classes(Written written) {
        return written.calls().stream().map(Names::parent).distinct().count();
    }

    private List<Written> tables(Run run, Set<Member> unclear) {
        Map<String, List<Member>> found = new TreeMap<>();
        Map<String, List<Step>> visited = new HashMap<>();
        Set<String> touched = run.callers().keySet().stream()
                .flatMap(member -> stored.touchedBy(member).stream())
                .collect(Collectors.toSet());
        Set<List<Object>> seen = new HashSet<>();
        for (Deque<Trail> pending = beginnings(run); !pending.isEmpty(); ) {
            Trail trail = pending.pop();
            Step step = trail.step();
            String table = step.reach().table().name().toString();
            boolean isChange = StoredValues.isChange(step);
            if (isChange && stored.isOfGetter(step)) {
                continue;
            } else if (stored.needsChildren(step)
                    && !touched.contains(table)
                    && !stored.touchedBy(step.member()).contains(table)) {
                if (isChange) {
                    // A method of the entity may remove orphans.
                    unclear.add(step.member());
                }
                continue;
            }
            if (run.callers().containsKey(step.member())) {
                visited.computeIfAbsent(table, key -> new ArrayList<>()).add(step);
            }
            if (!(step.next() instanceof Step.Call call)) {
                if (isChange && stored.sparesOwner(step)) {
                    if (paths.tables(step.member()).size() == 1) {
                        // The collection's table has a default name, which no migration shows.
                        unclear.add(step.member());
                    }
                } else if ((trail.isTold() || isOfOneEntity(step)) && (trail.flushes() || !isChange)) {
                    found.putIfAbsent(table, trail.calls());
                } else {
                    unclear.add(step.member());
                }
            } else if (!run.jobs().contains(call.callee())
                    && !run.callers().containsKey(call.callee())
                    && call.reach().open().isEmpty()
                    && !call.callee().isCompiled()) {
                unclear.add(step.member());
            } else if (!run.jobs().contains(call.callee())
                    && seen.add(List.of(call, trail.isTold(), trail.flushes()))) {
                List<Member> calls = Stream.concat(trail.calls().stream(), Stream.of(call.callee()))
                        .toList();
                boolean flushes = stored.flushes(step.member(), call.callee(), trail.flushes());
                paths.continuing(call)
                        .forEach(next -> pending.add(new Trail(
                                next,
                                calls,
                                trail.isTold() || next.reach().open().isEmpty(),
                                flushes)));
            }
        }
        return found.entrySet().stream()
                .map(each -> new Written(
                        each.getKey(),
                        names(each.getValue()),
                        stored.writesBack(each.getKey(), visited.getOrDefault(each.getKey(), List.of()))))
                .toList();
    }

    /** A path also begins where the job's work leaves its thread, or calls another entry point. */
    private Deque<Trail> beginnings(Run run) {
        Member entry = run.job().member();
        Deque<Trail> found = new ArrayDeque<>();
        for (Member member : run.callers().keySet()) {
            for (Step step : paths.steps(member)) {
                if (member.equals(entry)
                        ? run.job().code().test(step.at())
                        : paths.start(step).isPresent()
                                && JobCode.of(graph.module())
                                        .at(graph.body(member), step.at())
                                        .isEmpty()) {
                    Deque<Member> calls = new ArrayDeque<>();
                    Stream.iterate(member, each -> !each.equals(entry), run.callers()::get)
                            .forEach(calls::push);
                    calls.push(entry);
                    found.add(new Trail(
                            step,
                            List.copyOf(calls),
                            step.reach().open().isEmpty(),
                            stored.flushes(List.copyOf(calls))));
                }
            }
        }
        return found;
    }

    /** An object that may be of several entities names no table. */
    private boolean isOfOneEntity(Step write) {
        return paths.steps(write.member()).stream()
                .filter(each -> each.at().span().equals(write.at().span()))
                .allMatch(each -> each.reach()
                        .open()
                        .map(OpenType::entities)
                        .equals(write.reach().open().map(OpenType::entities)));
    }

    private static List<String> names(Collection<Member> members) {
        return members.stream().map(PathMessages::name).distinct().toList();
    }
}
