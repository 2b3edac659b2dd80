package dev.fencing.java.reporting.fixes;

import dev.fencing.java.budget.Worklist;
import dev.fencing.java.jobs.execution.FencedJobMethods;
import dev.fencing.java.jobs.execution.Links;
import dev.fencing.java.jobs.paths.Paths;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.FrameworkCalls;
import dev.fencing.java.program.mapping.Attribute;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.syntax.tree.Annotation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds the methods that write the same rows, and can take turns under one name without losing work:
 *
 * <ul>
 *   <li>tasks and listeners whose keys select the rows of a table by the same columns;
 *   <li>listeners without a key that reach the same update or delete, because their broker delivers a message again.
 * </ul>
 *
 * <p>A timer is in no group, because it is skipped while its name is taken.
 */
final class LeaseGroups {

    /**
     * Rows that several methods may write.
     *
     * @param name the beginning of a lease's name for them
     * @param change the statement that writes them, if no key selects them
     */
    private record Rows(String name, Optional<SharedWrites.Change> change) {}

    /**
     * The name of a group, without the key.
     *
     * @param isOfJob whether a job of the group has it already
     */
    record Name(String beginning, boolean isOfJob) {}

    private final CallGraph graph;
    private final JobAdvice jobs;
    private final LeaseKeys keys;
    private final SharedWrites writes;
    private final Map<Member, List<Rows>> byMember = new HashMap<>();
    private final Map<Rows, List<Member>> byRows = new HashMap<>();
    private final Map<Member, Name> names = new HashMap<>();

    LeaseGroups(CallGraph graph, LeaseKeys keys, ShedLocks locks, SharedWrites writes) {
        this.graph = graph;
        this.jobs = new JobAdvice(graph);
        this.keys = keys;
        this.writes = writes;
        Links links = Links.of(graph);
        // A method that had the name of a task or job that it calls would wait for itself.
        Set<Member> callers = links.above(
                writes.workers().flatMap(each -> links.to(each).stream()).map(Links.Link::caller));
        writes.workers()
                .filter(each -> !callers.contains(each) && waitsForTurn(each, locks))
                .forEach(this::add);
        Set<Rows> left = new HashSet<>(byRows.keySet());
        for (Rows first : byRows.keySet()) {
            if (left.contains(first)) {
                Set<Rows> group =
                        Worklist.closure(List.of(first), rows -> members(rows).flatMap(this::rows));
                left.removeAll(group);
                nameGroup(group);
            }
        }
    }

    /** Returns the name that a method shares with others. */
    Optional<Name> nameOf(Member member) {
        return Optional.ofNullable(names.get(member));
    }

    /** A job in the group keeps its name, and the others take it. */
    private void nameGroup(Set<Rows> group) {
        List<Member> members = group.stream()
                .flatMap(this::members)
                .distinct()
                .sorted(Paths.MEMBER_ORDER)
                .toList();
        Optional<Name> ofJob = members.stream()
                .flatMap(each -> beginningOfName(each).stream())
                .findFirst()
                .map(beginning -> new Name(beginning, true));
        Optional<Name> ofRows = group.stream()
                .filter(rows -> members(rows).count() > 1)
                .map(Rows::name)
                .min(Comparator.naturalOrder())
                .map(beginning -> new Name(beginning, false));
        if (ofRows.isPresent()) {
            members.forEach(each -> names.put(each, ofJob.orElse(ofRows.get())));
        }
    }

    private Stream<Rows> rows(Member member) {
        return byMember.getOrDefault(member, List.of()).stream();
    }

    private Stream<Member> members(Rows rows) {
        return byRows.getOrDefault(rows, List.of()).stream();
    }

    private boolean waitsForTurn(Member member, ShedLocks locks) {
        Optional<Annotation> job = annotation(member);
        if (jobs.isTimer(member)) {
            return false;
        } else if (job.isPresent()) {
            // A minimum interval would drop the next call, whichever method makes it.
            return Attribute.constants(job.get(), "ifTaken").contains("WAIT")
                    && job.get().value("minInterval").isEmpty()
                    && beginningOfName(member).isPresent();
        }
        boolean waits = jobs.workOf(member) == JobAdvice.Work.TASK
                || jobs.isRedelivered(member)
                || FrameworkCalls.of(graph).isListener(member);
        return waits && locks.nameOf(member).isEmpty();
    }

    /** Returns the name of a job without its key, if that is the key which would be advised. */
    private Optional<String> beginningOfName(Member member) {
        return annotation(member).flatMap(job -> {
            String name = graph.module().string(job, "value", member.in());
            String key = keys.of(member).suffix();
            return Optional.of(name)
                    .filter(whole -> whole.endsWith(key))
                    .map(whole -> whole.substring(0, whole.length() - key.length()))
                    .filter(beginning -> !beginning.isEmpty() && !beginning.contains("#{"));
        });
    }

    private Optional<Annotation> annotation(Member member) {
        return new FencedJobMethods(graph).annotation(member);
    }

    private void add(Member member) {
        List<Rows> all = new ArrayList<>();
        keys.of(member).columns().forEach(columns -> all.add(new Rows(columns, Optional.empty())));
        if (all.isEmpty() && jobs.isRedelivered(member)) {
            writes.of(member).forEach(change -> all.add(new Rows(change.table() + "-listeners", Optional.of(change))));
        }
        byMember.put(member, all);
        all.forEach(
                rows -> byRows.computeIfAbsent(rows, key -> new ArrayList<>()).add(member));
    }
}
