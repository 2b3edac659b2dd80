package dev.fencing.code.execution;

import dev.fencing.code.calls.CallGraph;
import dev.fencing.code.cfg.Fixpoint;
import dev.fencing.code.execution.Placements.Placement;
import dev.fencing.code.resolve.Member;
import dev.fencing.code.tree.Expression;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds the code that runs on the thread of a fenced Spring job or is carried from it, and the jobs that reach it. */
public final class JobThreadCode {

    private final CallGraph graph;
    private final Placements placements;
    private final Fixpoint<Member, Member> reaching = new Fixpoint<>(this::jobsThatCall);

    public JobThreadCode(CallGraph graph) {
        this.graph = graph;
        this.placements = Placements.of(graph);
    }

    /** Returns the {@code @FencedJob} methods, and the members with a fenced callback, that may run some code. */
    public Set<Member> jobsAt(Member member, Expression code) {
        if (placements.of(member, code).stream()
                .anyMatch(each -> each == Placement.FENCED || each == Placement.LEASED)) {
            return Set.of(member);
        }
        boolean staysInJob = placements.runsDuringCall(member, code)
                || placements.of(member, code).stream()
                        .anyMatch(each -> each == Placement.CARRIED || each == Placement.SUSPENDED);
        return staysInJob ? reaching.get(member) : Set.of();
    }

    private Set<Member> jobsThatCall(Member member) {
        if (new FencedJobMethods(graph).isJob(member)) {
            return Set.of(member);
        } else if (placements.isAsynchronous(member)) {
            return Set.of();
        }
        return Links.of(graph).to(member).stream()
                .filter(Links.Link::certain)
                .flatMap(link -> jobsAt(link.caller(), link.call()).stream())
                .collect(Collectors.toSet());
    }
}
