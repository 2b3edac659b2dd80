package dev.fencing.java.checks.paths;

import dev.fencing.finding.CallPaths;
import dev.fencing.finding.CallPaths.Origin;
import dev.fencing.java.jobs.execution.EntryPoints;
import dev.fencing.java.jobs.execution.JobCode;
import dev.fencing.java.jobs.execution.Links;
import dev.fencing.java.jobs.execution.Start;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.resolve.BuildVisibility;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.program.resolve.ProgramIndex.KnownField;
import dev.fencing.java.program.types.Usages;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the entry points above some code, and tells a baseline which of them are jobs. */
final class EntryPointsAbove {

    /**
     * An entry point.
     *
     * @param calls the calls that lead from it to the code
     * @param uncalled whether it is one only because no caller is in view
     */
    record Beginning(Origin origin, List<Links.Link> calls, List<CallPaths.Job> jobs, boolean uncalled) {}

    /** A member that leads to the code, with its calls from there. */
    private record Caller(Member member, List<Links.Link> calls) {}

    private final CallGraph graph;
    private final JobNames jobs;
    private final IdentityHashMap<Object, List<Beginning>> above = new IdentityHashMap<>();

    EntryPointsAbove(CallGraph graph) {
        this.graph = graph;
        this.jobs = new JobNames(graph);
    }

    /** Describes the beginning of a path at some code. */
    Beginning at(Mention code, Start start) {
        return at(code, start, List.of(), JobCode.covers(graph, code.member(), code.at()));
    }

    /** Returns the jobs that run some code, or that read the constant in which it stands. */
    Stream<Beginning> ofJobs(Mention code) {
        boolean seesBuild = BuildVisibility.of(graph.module()) == BuildVisibility.WHOLE_BUILD;
        return users(code).stream()
                .flatMap(use -> Stream.concat(beginningAt(use, List.of()).stream(), above(use.member()).stream()))
                .filter(each -> each.origin() == Origin.JOB && (seesBuild || !each.uncalled()));
    }

    /** Returns the entry points from which calls lead to a member, on whichever thread. */
    List<Beginning> above(Member member) {
        return above.computeIfAbsent(member.method(), key -> search(member));
    }

    private List<Mention> users(Mention code) {
        List<Mention> users = new ArrayList<>(List.of(code));
        Set<Member> seen = new HashSet<>();
        for (int i = 0; i < users.size(); i++) {
            Member member = users.get(i).member();
            member.field()
                    .filter(field -> field.initializer().isPresent() && seen.add(member))
                    .ifPresent(field -> new Usages(graph.module())
                            .reads(new KnownField(member.in(), field))
                            .forEach(users::add));
        }
        return users;
    }

    private List<Beginning> search(Member member) {
        List<Beginning> found = new ArrayList<>();
        Set<Member> seen = new HashSet<>(Set.of(member));
        Deque<Caller> pending = new ArrayDeque<>(List.of(new Caller(member, List.of())));
        while (!pending.isEmpty()) {
            Caller callee = pending.pop();
            List<Links.Link> links = EntryPoints.of(graph).isJob(callee.member())
                    ? List.of()
                    : Links.of(graph).to(callee.member());
            for (Links.Link link : links) {
                Member caller = link.caller();
                boolean isNew = seen.add(caller);
                if (caller.isCompiled() && BuildVisibility.of(graph.module()) == BuildVisibility.ONE_MODULE) {
                    // An earlier module calls it through an interface, maybe in a job.
                    found.add(new Beginning(Origin.UNSEEN, callee.calls(), List.of(), false));
                }
                // Each of a method's calls may belong to another task that it registers.
                if (caller.isCompiled() || (!isNew && !JobCode.covers(graph, caller, link.call()))) {
                    continue;
                }
                List<Links.Link> calls =
                        Stream.concat(Stream.of(link), callee.calls().stream()).toList();
                beginningAt(new Mention(caller, link.call()), calls).ifPresent(found::add);
                if (isNew) {
                    pending.add(new Caller(caller, calls));
                }
            }
        }
        return found;
    }

    private Optional<Beginning> beginningAt(Mention code, List<Links.Link> calls) {
        return JobCode.of(graph.module())
                .at(graph.body(code.member()), code.at())
                .map(Start::of)
                .or(() -> EntryPoints.of(graph).of(code.member()))
                .map(start -> at(code, start, calls, false));
    }

    private Beginning at(Mention code, Start start, List<Links.Link> calls, boolean inJobCode) {
        Member member = code.member();
        EntryPoints entries = EntryPoints.of(graph);
        // A path can also be cut short, in a method that has callers, because they are unknown entry points.
        boolean uncalled = !JobCode.covers(graph, member, code.at())
                && (entries.isUncalled(member)
                        || ((start == Start.UNKNOWN || start == Start.POSSIBLE)
                                && entries.of(member).isEmpty()));
        return inJobCode || mayBeJob(member, start)
                ? new Beginning(Origin.JOB, calls, jobs.at(member, code.at()), uncalled)
                : new Beginning(Origin.OTHER, calls, List.of(), uncalled);
    }

    private boolean mayBeJob(Member member, Start start) {
        return switch (start) {
            case REQUEST, HANDLER, EVENT, NON_JOB, UNCALLED, ASSUMED -> false;
            case POSSIBLE, UNKNOWN -> EntryPoints.of(graph).mayBeJob(member);
            case ESCAPED ->
                EntryPoints.of(graph)
                        .of(member)
                        .filter(own -> own != start && mayBeJob(member, own))
                        .isPresent();
            case JOB, SCHEDULED, LISTENER, STEP, LOOP, SHUTDOWN, CLAIMED, UNPROXIED, UNFENCED -> true;
        };
    }
}
