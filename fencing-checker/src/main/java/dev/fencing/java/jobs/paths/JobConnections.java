package dev.fencing.java.jobs.paths;

import dev.fencing.java.jobs.execution.CallContexts;
import dev.fencing.java.jobs.execution.Links;
import dev.fencing.java.jobs.execution.Start;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.syntax.tree.Expression;
import java.util.List;

/** Tells whether only fenced jobs run a statement, on the pool of their lease. An insert then needs no claim check. */
public record JobConnections(CallGraph graph, CallContexts contexts) {

    public boolean cover(Member member, Expression statement) {
        if (!member.hasBody()) {
            return coverCalls(member);
        }
        return contexts.isFenced(member, statement)
                && contexts.at(member, statement).stream().allMatch(each -> each.start() == Start.JOB)
                && PoolTracer.of(graph).isOfJob(member, statement);
    }

    /** The statement of a mapper or repository runs on the pool of the object on which its method is called. */
    public boolean coverCalls(Member declaration) {
        List<Links.Link> calls = Links.of(graph).to(declaration);
        return !calls.isEmpty()
                && calls.stream().allMatch(link -> link.caller().hasBody() && cover(link.caller(), link.call()));
    }
}
