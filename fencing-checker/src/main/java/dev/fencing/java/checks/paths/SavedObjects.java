package dev.fencing.java.checks.paths;

import dev.fencing.java.jobs.entities.EntityOrigins;
import dev.fencing.java.jobs.entities.ObjectChange;
import dev.fencing.java.jobs.paths.PathStep;
import dev.fencing.java.jobs.paths.Paths;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.syntax.tree.Expression;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Tells whether the code below one step may save a new or cached object, also through helpers that take it as a
 * parameter.
 */
final class SavedObjects {

    private record Visit(Member member, int parameter) {}

    private record Operand(PathStep call, int position) {}

    private final CallGraph graph;
    private final EntityOrigins copies;
    private final Paths paths;
    private final PathStep top;

    /** Only the calls below the step count, because other code may pass other objects to the same helper. */
    private final Map<Member, List<PathStep>> callers = new HashMap<>();

    SavedObjects(CallGraph graph, EntityOrigins copies, Paths paths, PathStep top) {
        this.graph = graph;
        this.copies = copies;
        this.paths = paths;
        this.top = top;
    }

    boolean includeNew(PathStep save) {
        Set<Visit> seen = new HashSet<>();
        for (Deque<Operand> pending = new ArrayDeque<>(List.of(new Operand(save, 0))); !pending.isEmpty(); ) {
            Operand next = pending.pop();
            Member member = next.call().member();
            if (!(next.call().at() instanceof Expression.Call call)) {
                continue;
            }
            TypedBody body = graph.body(member);
            Set<ObjectChange.Origin> origins = copies.of(body, body.operands(call, next.position(), false));
            if (origins.isEmpty() || origins.stream().anyMatch(each -> each.source() == ObjectChange.Source.COPY)) {
                return true;
            }
            for (ObjectChange.Origin origin : origins) {
                if (origin.source() == ObjectChange.Source.PARAMETER
                        && seen.add(new Visit(member, origin.parameter()))) {
                    callers(member).forEach(caller -> pending.add(new Operand(caller, origin.parameter())));
                }
            }
        }
        return false;
    }

    private List<PathStep> callers(Member member) {
        if (callers.isEmpty()) {
            Set<PathStep.Call> seen = new HashSet<>();
            for (Deque<PathStep> pending = new ArrayDeque<>(List.of(top)); !pending.isEmpty(); ) {
                PathStep step = pending.pop();
                if (step.next() instanceof PathStep.Call call) {
                    callers.computeIfAbsent(call.callee(), key -> new ArrayList<>())
                            .add(step);
                    if (seen.add(call)) {
                        paths.continuing(call).forEach(pending::add);
                    }
                }
            }
        }
        return callers.getOrDefault(member, List.of());
    }
}
