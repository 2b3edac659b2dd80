package dev.fencing.java.jobs.execution;

import dev.fencing.java.jobs.execution.Placements.Placement;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.syntax.cfg.Fixpoint;
import dev.fencing.java.syntax.tree.Expression;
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
