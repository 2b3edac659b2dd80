package dev.fencing.java.flow.carriers;

import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The calls through which one search has entered methods and closures, and to which their results return. */
final class SearchFrames {

    private final CallGraph graph;
    private final Map<SearchFrame, Set<SearchPlace>> callers = new HashMap<>();
    private final Map<SearchPlace, Set<SearchPlace>> invokers = new HashMap<>();
    private int size;

    SearchFrames(CallGraph graph) {
        this.graph = graph;
    }

    SearchFrame open(Member member) {
        return new SearchFrame(graph.body(member), true);
    }

    SearchPlace open(Mention use) {
        return open(use.member()).at(use.at());
    }

    SearchFrame enter(Member target, SearchPlace call) {
        SearchFrame frame = new SearchFrame(graph.body(target), false);
        add(callers, frame, call);
        return frame;
    }

    void invoke(SearchPlace closure, SearchPlace call) {
        add(invokers, closure, call);
    }

    List<SearchPlace> callers(SearchFrame frame) {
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
    List<SearchPlace> results(SearchPlace closure) {
        return List.copyOf(invokers.getOrDefault(closure, Set.of(closure)));
    }

    /** Returns the number of known calls, which only grows. */
    int size() {
        return size;
    }

    private <K> void add(Map<K, Set<SearchPlace>> calls, K callee, SearchPlace call) {
        if (calls.computeIfAbsent(callee, any -> new LinkedHashSet<>()).add(call)) {
            size++;
        }
    }
}
