package dev.fencing.java.checks.paths;

import dev.fencing.finding.Rule;
import dev.fencing.java.budget.Budget;
import dev.fencing.java.checks.paths.Triggers.Kind;
import dev.fencing.java.checks.paths.Triggers.Trigger;
import dev.fencing.java.jobs.entities.OrmAnalysis;
import dev.fencing.java.jobs.execution.CallContexts;
import dev.fencing.java.jobs.execution.EntryPoints;
import dev.fencing.java.jobs.execution.JobCode;
import dev.fencing.java.jobs.execution.Links;
import dev.fencing.java.jobs.execution.Placements;
import dev.fencing.java.jobs.execution.Placements.Placement;
import dev.fencing.java.jobs.execution.Start;
import dev.fencing.java.jobs.paths.PathStep;
import dev.fencing.java.jobs.paths.PathVerdict;
import dev.fencing.java.jobs.paths.PathWrite;
import dev.fencing.java.jobs.paths.Paths;
import dev.fencing.java.jobs.paths.Reach;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.reporting.file.FileFindings;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.sql.tables.TableName;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a {@code @NonJobWriter} for web code from hiding the write of a job.
 *
 * <pre><code>
 * &#64;FencedJob &#64;Retryable void run() { … }
 * &#64;Recover void instead(Exception cause) { stock.set(last); }   // runs after the lease has ended
 * </code></pre>
 *
 * <p>No call leads from the job to that write, so its path begins in the fallback, where a writer on the class accepts
 * it. This check looks for jobs above the {@link Triggers} of such code. Without a writer, the path is an error anyway.
 */
public final class TriggeredWriterCheck {

    /**
     * A place on the way up from a write.
     *
     * @param isOutside whether the lease of a job that runs this place does not cover the write
     * @param isCertain whether the write is known to run on another thread, and no step on the way is a guess
     * @param isAtLimit whether the search for what runs this place has run out of steps
     */
    private record Visit(
            Member member,
            Optional<Expression> call,
            TriggerPayload payload,
            boolean isOutside,
            boolean isCertain,
            boolean isAtLimit) {
        Key key() {
            return new Key(member, call.map(Expression::span), payload, isOutside, isCertain);
        }

        boolean isError() {
            return isCertain && payload == TriggerPayload.Own.KNOWN;
        }
    }

    private record Key(
            Member member, Optional<Span> call, TriggerPayload payload, boolean isOutside, boolean isCertain) {}

    private record Found(PathStep write, Visit job) {
        Member reportedIn() {
            return job.isError() ? job.member() : write.member();
        }
    }

    private final CallGraph graph;
    private final CallContexts contexts;
    private final Paths paths;
    private final Triggers triggers;
    private @Nullable Map<Member, List<Found>> found;

    public TriggeredWriterCheck(OrmAnalysis orm, Paths paths) {
        this.graph = orm.graph();
        this.contexts = orm.scopes();
        this.paths = paths;
        this.triggers = new Triggers(orm);
    }

    public void check(Member member, FileFindings findings) {
        if (found == null) {
            found = paths.allSteps()
                    .filter(this::isAcceptedByWriter)
                    .flatMap(write -> jobs(write).stream().map(job -> new Found(write, job)))
                    .collect(Collectors.groupingBy(Found::reportedIn));
        }
        // One change settles a member, however many of its calls write and however many jobs trigger it.
        Set<String> warned = new HashSet<>();
        for (Found each : found.getOrDefault(member, List.of())) {
            if (each.job().isError() || warned.add(each.write().table())) {
                report(each.write(), each.job(), findings);
            }
        }
    }

    private boolean isAcceptedByWriter(PathStep step) {
        Reach reach = step.reach();
        return reach.cover() == Reach.Cover.DECLARED
                && reach.check() == Reach.Check.NONE
                && paths.start(step).stream()
                        .allMatch(start -> start != Start.JOB && PathVerdict.of(reach, start) == PathVerdict.ACCEPTED);
    }

    /** Returns the jobs that trigger a write which their lease does not cover, or that have no lease. */
    private List<Visit> jobs(PathStep write) {
        Reach inCallback = write.next() instanceof PathStep.Call call
                ? call.reach()
                : write.own().map(PathWrite::reach).orElse(write.reach());
        Deque<Visit> pending = new ArrayDeque<>();
        triggers.of(write.member()).forEach(each -> pending.add(visit(each, !isFencedInJob(write.reach()), true)));
        triggers.ofCallbacks(write.member(), write.at())
                .forEach(each -> pending.add(visit(each, !isFencedInJob(inCallback), false)));

        List<Visit> jobs = new ArrayList<>();
        Set<Key> seen = new HashSet<>();
        while (!pending.isEmpty()) {
            Visit next = pending.pop();
            if (next.isAtLimit()) {
                jobs.add(next);
                continue;
            } else if (!seen.add(next.key())) {
                continue;
            }
            Start start = start(next).orElse(Start.UNKNOWN);
            boolean isJob = start == Start.JOB || (start.isBackground() && start != Start.SHUTDOWN);
            if (!isJob) {
                above(next).forEach(pending::add);
            } else if ((start != Start.JOB || next.isOutside()) && !isReported(next, write)) {
                jobs.add(next);
            }
        }
        // A job that is known to trigger the write needs no finding that it may.
        List<Member> known =
                jobs.stream().filter(Visit::isError).map(Visit::member).toList();
        jobs.removeIf(each -> !each.isError() && known.contains(each.member()));
        jobs.sort(Comparator.comparing(Visit::isAtLimit)
                .thenComparing(each -> each.member().sourceName()));
        return jobs;
    }

    /** A non-job writer ignores the epoch, so no job may use one for a table with an epoch column. */
    private static boolean isFencedInJob(Reach reach) {
        return reach.onJobConnection() && !reach.table().hasEpochColumn();
    }

    private Stream<Visit> above(Visit below) {
        Member member = below.member();
        Stream<Visit> callers = Links.of(graph).to(member).stream()
                .flatMap(link -> below.payload()
                        .at(graph, link.caller(), link.call())
                        .map(payload -> new Visit(
                                link.caller(),
                                Optional.of(link.call()),
                                payload,
                                below.isOutside() || leavesThread(link.caller(), link.places()),
                                below.isCertain() && link.certain() && contexts.isChecked(link.caller()),
                                false)));
        Stream<Trigger> others = Stream.concat(
                triggers.of(member).stream(),
                below.call().stream().flatMap(call -> triggers.ofCallbacks(member, call)));
        return Stream.concat(
                callers,
                others.flatMap(each -> carrying(each, below.payload()))
                        .map(each -> visit(each, below.isOutside(), false)));
    }

    /** A helper may wrap its task in a decorator. What runs that one is then known to get the task from the helper. */
    private Stream<Trigger> carrying(Trigger trigger, TriggerPayload payload) {
        if (!(payload instanceof TriggerPayload.Task)
                || !(trigger.call().orElse(null) instanceof Expression.Call call)) {
            return Stream.of(trigger);
        }
        List<Trigger> passing = payload.at(graph, trigger.member(), call)
                .map(each -> new Trigger(trigger.member(), trigger.call(), trigger.kind(), each))
                .toList();
        return passing.isEmpty() ? Stream.of(trigger) : passing.stream();
    }

    private Visit visit(Trigger trigger, boolean isOutside, boolean isCertain) {
        Member member = trigger.member();
        Placements placements = Placements.of(graph);
        boolean leavesJob = switch (trigger.kind()) {
            case IN_PLACE -> false;
            case AROUND -> EntryPoints.of(graph).isJob(member);
            case UNKNOWN_THREAD, OTHER_THREAD, NOT_FOLLOWED -> true;
        };
        Set<Placement> places =
                trigger.call().map(call -> placements.of(member, call)).orElseGet(() -> placements.of(member));
        return new Visit(
                member,
                trigger.call(),
                trigger.payload(),
                isOutside || leavesJob || leavesThread(member, places),
                isCertain && trigger.kind() == Kind.OTHER_THREAD && contexts.isChecked(member),
                trigger.kind() == Kind.NOT_FOLLOWED);
    }

    private boolean leavesThread(Member member, Set<Placement> places) {
        return places.stream().anyMatch(place -> Placements.of(graph).leavesThread(member, place));
    }

    private Optional<Start> start(Visit visit) {
        Member member = visit.member();
        return visit.call()
                .flatMap(call -> startAt(member, call))
                .or(() -> EntryPoints.of(graph).of(member));
    }

    /** Returns the start of a call in a callback or a loop that is a job of its own. */
    private Optional<Start> startAt(Member member, Expression call) {
        Optional<Start> ofCallback = Placements.of(graph).of(member, call).stream()
                .flatMap(place -> EntryPoints.of(graph).at(member, call, place).stream())
                .max(Comparator.naturalOrder());
        if (ofCallback.isPresent()) {
            return ofCallback;
        }
        Optional<JobCode.Kind> inferred = JobCode.of(graph.module()).at(graph.body(member), call);
        return inferred.isEmpty() || contexts.isFenced(member, call) ? Optional.empty() : inferred.map(Start::of);
    }

    /** Whether the job's call has an ordinary path to the table, which is rejected. */
    private boolean isReported(Visit job, PathStep write) {
        Optional<Span> call = job.call().map(Expression::span);
        return paths.steps(job.member()).stream()
                .filter(step -> call.equals(Optional.of(step.at().span())))
                .filter(step -> paths.start(step)
                        .map(start -> PathVerdict.of(step.reach(), start))
                        .equals(Optional.of(PathVerdict.REJECTED)))
                .anyMatch(step -> step.reach().table().equals(write.reach().table()));
    }

    private static void report(PathStep write, Visit job, FileFindings findings) {
        TableName table = write.reach().table().name();
        String fix = write.reach().table().hasEpochColumn()
                ? "Make this write in the job itself, with a @FencedWrite method."
                : "Move this write into the job, under its @FencedJob and on its thread.";
        if (job.isError()) {
            String message = "This call makes " + write.member().sourceName() + " write the fenced table " + table
                    + " on another thread, outside any job. The @NonJobWriter on the way checks no lease.";
            findings.add(
                    job.member(), Rule.UnfencedWrite, job.call().orElseThrow().span(), table, message, fix);
            return;
        }
        String subject = job.isAtLimit()
                ? "The search for what runs this code has reached " + Budget.LIMIT + ", so any job"
                : "The job " + job.member().sourceName();
        String message = subject + " may trigger this write of the fenced table " + table
                + ", outside a lease. The @NonJobWriter on the way checks none.";
        if (job.isAtLimit()) {
            findings.add(write.member(), Rule.UnknownEntryPoint, write.at().span(), table, message, fix);
        } else {
            findings.addSevere(
                    write.member(), Rule.UnknownEntryPoint, write.at().span(), table, message, fix);
        }
    }
}
