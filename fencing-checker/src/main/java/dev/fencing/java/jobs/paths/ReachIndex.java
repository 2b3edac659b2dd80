package dev.fencing.java.jobs.paths;

import dev.fencing.java.jobs.execution.Links.Link;
import dev.fencing.java.jobs.execution.PathReceivers;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.resolve.TypeIndex;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/**
 * The writes that a method leaves to its callers, by the class that its receiver must have. A template method has some
 * for each subclass, and a call on one subclass need not be compared with those of the others.
 */
final class ReachIndex {
    private final CallGraph graph;
    private final Set<Reach> source;
    private final List<Reach> all;
    private final TypeIndex byReceiver;
    private final boolean hasReceivers;

    ReachIndex(CallGraph graph, Set<Reach> source, Comparator<Reach> order) {
        this.graph = graph;
        this.source = source;
        this.all = source.stream().sorted(order).toList();
        this.byReceiver = new TypeIndex(graph.module());
        this.hasReceivers = all.stream().anyMatch(each -> !each.receiver().isEmpty());
        for (int i = 0; hasReceivers && i < all.size(); i++) {
            String receiver = all.get(i).receiver();
            if (receiver.isEmpty()) {
                byReceiver.addUnknown(i);
                continue;
            }
            // The call may be on an interface that only a subclass implements.
            for (String type : graph.withSubtypes(receiver).toList()) {
                byReceiver.add(i, type);
            }
        }
    }

    @SuppressWarnings("ReferenceEquality")
    boolean isOf(Set<Reach> writes) {
        return writes == source;
    }

    /** Leaves out only writes that {@link PathReceivers#narrow} rules out for an edge. */
    List<Reach> candidates(Link link) {
        return !hasReceivers
                ? all
                : new PathReceivers(graph)
                        .bound(link)
                        .map(type -> TypeIndex.select(all, byReceiver.related(type)))
                        .orElse(all);
    }
}
