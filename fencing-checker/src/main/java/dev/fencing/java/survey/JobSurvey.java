package dev.fencing.java.survey;

import dev.fencing.finding.Finding;
import dev.fencing.finding.JobStep;
import dev.fencing.finding.Rule;
import dev.fencing.finding.SurveyedJob;
import dev.fencing.finding.SurveyedJob.Form;
import dev.fencing.finding.SurveyedJob.Guard;
import dev.fencing.finding.SurveyedJob.Written;
import dev.fencing.java.jobs.entities.OrmAnalysis;
import dev.fencing.java.jobs.execution.BatchParts;
import dev.fencing.java.jobs.execution.EffectCalls;
import dev.fencing.java.jobs.execution.JobCode;
import dev.fencing.java.jobs.execution.Links;
import dev.fencing.java.jobs.execution.Placements;
import dev.fencing.java.jobs.execution.Start;
import dev.fencing.java.jobs.paths.OpenType;
import dev.fencing.java.jobs.paths.PathStep;
import dev.fencing.java.jobs.paths.Paths;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.survey.JobList.Run;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.sql.tables.TableName;
import dev.fencing.sqlrules.survey.DeclaredSteps;
import dev.fencing.sqlrules.survey.JobTableSearch;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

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
     * @param reads what the reads up to the step have locked and returned
     * @param leavesThread whether the path has been handed to another thread
     */
    private record Trail(
            PathStep step,
            Chain chain,
            boolean isTold,
            boolean flushes,
            EarlierReads.State reads,
            boolean leavesThread) {}

    /** Many steps share one chain of calls, so its classes are counted once. */
    private record Chain(List<Member> calls, long classes) {
        Chain(List<Member> calls) {
            this(calls, calls.stream().map(Member::className).distinct().count());
        }
    }

    private final OrmAnalysis orm;
    private final CallGraph graph;
    private final Paths paths;
    private final LikelyStores stored;
    private final EarlierReads reads;
    private final WriteForms forms;
    private @Nullable List<Run> all;

    public JobSurvey(OrmAnalysis orm, Paths paths) {
        this.orm = orm;
        this.graph = orm.graph();
        this.paths = paths;
        this.stored = new LikelyStores(orm);
        this.reads = new EarlierReads(orm);
        this.forms = new WriteForms(orm);
    }

    public JobTableSearch.Result jobTables(JobTableSearch search) {
        return new JobTables(orm, new CallOrder(graph, allRuns())).find(search);
    }

    public List<JobStep> named(DeclaredSteps steps) {
        return new StepActors(orm, steps).named();
    }

    public List<SurveyedJob> jobs(List<Finding> findings) {
        Map<String, List<Finding>> unclear = findings.stream()
                .filter(each ->
                        UNCLEAR.contains(each.rule()) && each.evidence().paths().isEmpty())
                .collect(Collectors.groupingBy(Finding::path));
        Map<Member, Run> runs = new LinkedHashMap<>();
        allRuns().stream()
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

    /**
     * A bean that only reads for a batch job or assembles it is no job: the parts that write are listed. Nor is a
     * method that only schedules the task that it is given, or a loop that is not seen to do anything.
     */
    private boolean isWiring(Run run, Map<String, List<Finding>> findings) {
        boolean onlySchedules = run.job().schedulesParameter();
        if (!onlySchedules
                && !run.job().isLoop()
                && !new BatchParts(graph).isBean(run.job().member())) {
            return false;
        }
        SurveyedJob job = describe(run, findings);
        return job.tables().isEmpty()
                && job.effects().isEmpty()
                && (job.starts().isEmpty() || !run.job().isLoop())
                && (onlySchedules || job.unclear().isEmpty());
    }

    private SurveyedJob describe(Run run, Map<String, List<Finding>> findings) {
        Member entry = run.job().member();
        Set<Member> unclear = run.callers().keySet().stream()
                .filter(member -> findings.getOrDefault(member.in().file().path(), List.of()).stream()
                        .anyMatch(each -> member.method().span().contains(new Span(each.start(), each.start()))))
                .collect(Collectors.toCollection(LinkedHashSet::new));
        Map<String, List<PathStep>> visited = new HashMap<>();
        List<Trail> writes = writes(run, visited, unclear);
        long near = Math.max(
                NEAR,
                writes.stream().mapToLong(each -> each.chain().classes()).min().orElse(0) + 1);
        Map<String, List<Trail>> tables = writes.stream()
                .filter(each -> each.chain().classes() <= near)
                .collect(Collectors.groupingBy(each -> each.step().table(), TreeMap::new, Collectors.toList()));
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
                entry.sourceName(),
                run.job().kind(),
                entry.in().file().path(),
                entry.method().span().start(),
                run.job().protection(),
                tables.entrySet().stream()
                        .map(each -> written(each.getValue(), visited.getOrDefault(each.getKey(), List.of())))
                        .toList(),
                writes.stream()
                        .map(each -> each.step().table())
                        .filter(table -> !tables.containsKey(table))
                        .distinct()
                        .sorted()
                        .toList(),
                effects,
                names(run.jobs()),
                names(unclear));
    }

    /** Sums up the writes of one table, given the steps that lead to them. */
    private Written written(List<Trail> writes, List<PathStep> visited) {
        PathStep first = writes.get(0).step();
        boolean hasLoaded = stored.hasLoaded(first.table(), visited);
        TreeMap<Form, Trail> byForm = new TreeMap<>();
        Set<Guard> guards = EnumSet.noneOf(Guard.class);
        Set<TableName> risky = new HashSet<>();
        for (Trail write : writes) {
            Form form = forms.of(
                    write.step(), write.reads().source(), hasLoaded && !stored.isOfNewParent(write.step(), visited));
            guards.addAll(write.reads().locks());
            if (form.isRisky() || form == Form.DELETES_BY_KEY) {
                risky.addAll(forms.namesOf(write.step()));
            }
            if (form == Form.CONDITIONAL || form == Form.VERSIONED) {
                guards.add(form == Form.VERSIONED ? Guard.VERSION : Guard.CONDITION);
            }
            byForm.putIfAbsent(form == Form.INSERTS || write.reads().locks().isEmpty() ? form : Form.LOCKED, write);
        }
        if (byForm.containsKey(Form.DELETES_BY_KEY) && byForm.containsKey(Form.INSERTS)) {
            byForm.put(Form.REPLACES, byForm.get(Form.DELETES_BY_KEY));
        }
        return new Written(
                first.table(),
                risky.isEmpty() ? Set.copyOf(forms.namesOf(first)) : risky,
                names(byForm.firstEntry().getValue().chain().calls()),
                byForm.firstKey(),
                names(writes.stream()
                        .filter(Trail::leavesThread)
                        .map(each -> each.step().member())
                        .toList()),
                guards,
                forms.isVersioned(first.reach().table().name()));
    }

    /** Returns the paths to a job's writes, the shortest first, and collects their steps by table. */
    private List<Trail> writes(Run run, Map<String, List<PathStep>> visited, Set<Member> unclear) {
        List<Trail> found = new ArrayList<>();
        Set<String> touched = run.callers().keySet().stream()
                .flatMap(member -> stored.touchedBy(member).stream())
                .collect(Collectors.toSet());
        Set<List<Object>> seen = new HashSet<>();
        // Paths begin at different depths, and a long one must not take the place of a short one.
        TreeMap<Long, Deque<Trail>> pending = new TreeMap<>();
        Consumer<Trail> enqueue = trail -> pending.computeIfAbsent(trail.chain().classes(), key -> new ArrayDeque<>())
                .add(trail);
        beginnings(run).forEach(enqueue);
        while (!pending.isEmpty()) {
            Trail trail = pending.firstEntry().getValue().poll();
            if (trail == null) {
                pending.pollFirstEntry();
                continue;
            }
            PathStep step = trail.step();
            String table = step.table();
            boolean isChange = LikelyStores.isChange(step);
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
            if (!(step.next() instanceof PathStep.Call call)) {
                if (isChange && stored.sparesOwner(step)) {
                    if (paths.tables(step.member()).size() == 1) {
                        // The collection's table has a default name, which no migration shows.
                        unclear.add(step.member());
                    }
                } else if ((trail.isTold() || isOfOneEntity(step)) && (trail.flushes() || !isChange)) {
                    found.add(trail);
                } else {
                    unclear.add(step.member());
                }
            } else if (!run.jobs().contains(call.callee())
                    && !run.callers().containsKey(call.callee())
                    && call.reach().open().isEmpty()
                    && !call.callee().isCompiled()) {
                unclear.add(step.member());
            } else if (!run.jobs().contains(call.callee())
                    && seen.add(List.of(call, trail.isTold(), trail.flushes(), trail.reads(), trail.leavesThread()))) {
                Chain calls = new Chain(Stream.concat(trail.chain().calls().stream(), Stream.of(call.callee()))
                        .toList());
                boolean flushes = stored.flushes(step.member(), call.callee(), trail.flushes());
                boolean isProxied =
                        !call.callee().className().equals(step.member().className());
                paths.continuing(call)
                        .forEach(next -> enqueue.accept(new Trail(
                                next,
                                calls,
                                trail.isTold() || next.reach().open().isEmpty(),
                                flushes,
                                reads.at(next, trail.reads(), isProxied),
                                trail.leavesThread())));
            }
        }
        return found;
    }

    /** A path also begins where the job's work leaves its thread, or calls another entry point. */
    private List<Trail> beginnings(Run run) {
        Member entry = run.job().member();
        List<Trail> found = new ArrayList<>();
        for (Member member : run.callers().keySet()) {
            for (PathStep step : paths.steps(member)) {
                if (member.equals(entry)
                        ? run.job().code().test(step.at())
                        : paths.start(step).isPresent() && !JobCode.covers(graph, member, step.at())) {
                    Deque<Member> calls = new ArrayDeque<>();
                    Stream.iterate(member, each -> !each.equals(entry), run.callers()::get)
                            .forEach(calls::push);
                    calls.push(entry);
                    found.add(new Trail(
                            step,
                            new Chain(List.copyOf(calls)),
                            step.reach().open().isEmpty(),
                            stored.flushes(List.copyOf(calls)),
                            reads.at(step, EarlierReads.State.NONE, true),
                            paths.start(step).equals(Optional.of(Start.ESCAPED)) || leavesThread(List.copyOf(calls))));
                }
            }
        }
        return found;
    }

    /** A task that is a bean begins paths of its own, so only the call that hands it over shows the other thread. */
    private boolean leavesThread(List<Member> calls) {
        return IntStream.range(1, calls.size())
                .anyMatch(i -> Links.of(graph).from(calls.get(i - 1)).stream()
                        .anyMatch(link -> link.callee().equals(calls.get(i))
                                && link.places().contains(Placements.Placement.ELSEWHERE)));
    }

    /** An object that may be of several entities names no table. */
    private boolean isOfOneEntity(PathStep write) {
        return paths.steps(write.member()).stream()
                .filter(each -> each.at().span().equals(write.at().span()))
                .allMatch(each -> each.reach()
                        .open()
                        .map(OpenType::entities)
                        .equals(write.reach().open().map(OpenType::entities)));
    }

    private static List<String> names(Collection<Member> members) {
        return members.stream().map(Member::sourceName).distinct().toList();
    }

    private List<Run> allRuns() {
        if (all == null) {
            all = new JobList(graph).all(paths);
        }
        return all;
    }
}
