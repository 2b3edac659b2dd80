package dev.fencing.java.survey;

import dev.fencing.java.jobs.execution.Links;
import dev.fencing.java.libraries.BackgroundWork;
import dev.fencing.java.libraries.Containers;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.StaticType;
import dev.fencing.java.survey.CallOrder.Site;
import dev.fencing.java.syntax.tree.Expression;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Connects a worker that takes its jobs from a queue in memory to the code that fills the queue. Queues are told apart
 * by their types, because a poller and its worker often get the same one injected.
 */
final class MemoryQueues {
    private final CallGraph graph;
    private final Map<StaticType, List<Site>> filling = new HashMap<>();
    private final Map<Member, Map<Integer, StaticType>> taking = new HashMap<>();

    MemoryQueues(CallGraph graph) {
        this.graph = graph;
    }

    /** Returns the calls that fill a queue from which a site's method has taken an item before. */
    List<Site> feeding(Site site) {
        return taking.computeIfAbsent(site.member(), this::takenWithHelpers).entrySet().stream()
                .filter(take -> take.getKey() <= site.span().end())
                .flatMap(take -> filling.computeIfAbsent(take.getValue(), this::findFilling).stream())
                .toList();
    }

    private Map<Integer, StaticType> takenWithHelpers(Member member) {
        Map<Integer, StaticType> queues = takenIn(member);
        for (Links.Link link : Links.of(graph).from(member)) {
            if (!link.callee().isCompiled() && !link.callee().method().isVoid()) {
                takenIn(link.callee())
                        .values()
                        .forEach(queue -> queues.put(link.call().span().end(), queue));
            }
        }
        return queues;
    }

    /** Returns the type of each queue, by the end of the call that takes from it. */
    private Map<Integer, StaticType> takenIn(Member member) {
        TypedBody body = graph.body(member);
        Map<Integer, StaticType> queues = new HashMap<>();
        for (Expression.Call call : body.syntax().calls()) {
            if (BackgroundWork.takesItem(call.name()) && Containers.isContainer(body.owner(call))) {
                queues.put(call.span().end(), body.type(body.receiver(call)));
            }
        }
        return queues;
    }

    private List<Site> findFilling(StaticType queue) {
        List<Site> sites = new ArrayList<>();
        for (Member member : graph.inFilesWith(Names.simple(queue.name())).toList()) {
            TypedBody body = graph.body(member);
            for (Expression.Call call : body.syntax().calls()) {
                if (Containers.keepsArgument(call.name())
                        && body.type(body.receiver(call)).equals(queue)) {
                    sites.add(new Site(member, call.span()));
                }
            }
        }
        return sites;
    }
}
