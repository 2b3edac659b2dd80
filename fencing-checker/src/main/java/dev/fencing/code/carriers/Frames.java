package dev.fencing.code.carriers;

import dev.fencing.code.calls.CallGraph;
import dev.fencing.code.resolve.Member;
import dev.fencing.code.resolve.NameIndex.Mention;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The calls through which one search has entered methods and closures, and to which their results return. */
final class Frames {

    private final CallGraph graph;
    private final Map<Frame, Set<Place>> callers = new HashMap<>();
    private final Map<Place, Set<Place>> invokers = new HashMap<>();
    private int size;

    Frames(CallGraph graph) {
        this.graph = graph;
    }

    Frame open(Member member) {
        return new Frame(graph.body(member), true);
    }

    Place open(Mention use) {
        return open(use.member()).at(use.at());
    }

    Frame enter(Member target, Place call) {
        Frame frame = new Frame(graph.body(target), false);
        add(callers, frame, call);
        return frame;
    }

    void invoke(Place closure, Place call) {
        add(invokers, closure, call);
    }

    List<Place> callers(Frame frame) {
        if (!frame.isOpen()) {
            return List.copyOf(callers.getOrDefault(frame, Set.of()));
        }
        return graph.callers(frame.member()).stream()
                .map(site -> open(site.caller()).at(site.call()))
                .toList();
    }

    /**
     * Returns where the result of a closure goes. One that has not been given the object holds it, like a container.
     */
    List<Place> results(Place closure) {
        return List.copyOf(invokers.getOrDefault(closure, Set.of(closure)));
    }

    /** Returns the number of known calls, which only grows. */
    int size() {
        return size;
    }

    private <K> void add(Map<K, Set<Place>> calls, K callee, Place call) {
        if (calls.computeIfAbsent(callee, any -> new LinkedHashSet<>()).add(call)) {
            size++;
        }
    }
}
