package dev.fencing.java.reporting.fixes;

import dev.fencing.finding.WriteSite;
import dev.fencing.java.jobs.execution.EntryPoints;
import dev.fencing.java.jobs.execution.Start;
import dev.fencing.java.jobs.paths.PathStep;
import dev.fencing.java.jobs.paths.PathWrite;
import dev.fencing.java.jobs.paths.Paths;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.syntax.tree.Span;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The methods that have a lease or need one, and the updates and deletes that each reaches. It serves only advice. */
final class SharedWrites {

    /** The place of an update or a delete. */
    record Change(String table, Member member, Span at) {}

    private final CallGraph graph;
    private final List<PathStep> starts;
    private final List<Member> workers;
    private final Map<Member, Set<Change>> byWorker = new HashMap<>();
    private final Map<Change, Set<Member>> byChange = new HashMap<>();

    SharedWrites(CallGraph graph, Paths paths, Stream<PathStep> steps, LeaseKeys keys) {
        this.graph = graph;
        this.starts = steps.filter(step -> paths.start(step)
                        .filter(start -> isWork(start, step.member()))
                        .isPresent())
                .toList();
        for (PathStep step : starts) {
            List<Change> changes = paths.writes(step).stream()
                    .filter(write -> !isInsert(write.step(), keys))
                    .map(write -> new Change(
                            step.table(),
                            write.step().member(),
                            write.step().at().span()))
                    .toList();
            workers(paths.start(step).orElseThrow(), step.member()).forEach(worker -> add(worker, changes));
        }
        this.workers = byWorker.keySet().stream().sorted(Paths.MEMBER_ORDER).toList();
    }

    /** Returns the first steps of their paths. */
    List<PathStep> starts() {
        return starts;
    }

    /** Returns the methods in an order that does not depend on that of the files. */
    Stream<Member> workers() {
        return workers.stream();
    }

    Set<Change> of(Member worker) {
        return byWorker.getOrDefault(worker, Set.of());
    }

    /** Returns the other methods that reach one of a method's changes. */
    Stream<Member> rivals(Member worker) {
        return of(worker).stream()
                .flatMap(change -> byChange.getOrDefault(change, Set.of()).stream())
                .filter(other -> !other.equals(worker))
                .distinct()
                .sorted(Paths.MEMBER_ORDER);
    }

    private boolean isWork(Start start, Member member) {
        if (start == Start.JOB || start.isBackground()) {
            return true;
        }
        boolean isUnknown = start == Start.UNKNOWN || start == Start.POSSIBLE;
        return (isUnknown && EntryPoints.of(graph).mayBeJob(member)) || new PathMessages(graph).isAsynchronous(member);
    }

    /** A task that only jobs hand over is advised to become a part of those jobs. */
    private List<Member> workers(Start start, Member member) {
        return start == Start.ESCAPED
                ? new HandOffAdvice(graph).waitingJobs(member).orElse(List.of(member))
                : List.of(member);
    }

    private static boolean isInsert(PathStep write, LeaseKeys keys) {
        Optional<String> kind = write.own().flatMap(PathWrite::site).map(WriteSite::kind);
        return kind.equals(Optional.of("INSERT"))
                || keys.onlyInserts(write.member(), write.reach().table().name().name());
    }

    private void add(Member worker, List<Change> changes) {
        byWorker.computeIfAbsent(worker, key -> new HashSet<>()).addAll(changes);
        changes.forEach(change ->
                byChange.computeIfAbsent(change, key -> new HashSet<>()).add(worker));
    }
}
