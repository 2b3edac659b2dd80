package dev.fencing.code.paths;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Follows routes down towards their writes, as far as a test allows. It is linear for each step at which they stop. */
final class Descent {

    /** A step, and the next one on the way to where the search started. */
    private record Trail(Step step, @Nullable Trail next) {
        List<Step> steps() {
            return Stream.iterate(this, Objects::nonNull, Trail::next)
                    .map(Trail::step)
                    .toList();
        }
    }

    private final Map<Step.Key, Route> beginnings = new HashMap<>();
    private final Map<Step.Call, List<Step>> callers = new HashMap<>();
    private final List<Step> stops = new ArrayList<>();

    /** {@code passes} is whether the callee of a step is a better place for the finding. */
    Descent(Paths paths, List<Route> routes, BiPredicate<Step, Step.Call> passes) {
        routes.forEach(route -> beginnings.put(route.first().key(), route));
        Set<Step.Key> seen = new HashSet<>();
        Deque<Step> pending = routes.stream().map(Route::first).collect(Collectors.toCollection(ArrayDeque::new));
        while (!pending.isEmpty()) {
            Step step = pending.pop();
            if (!seen.add(step.key())) {
                continue;
            }
            if (step.next() instanceof Step.Call call
                    && passes.test(step, call)
                    && paths.continuing(call).findAny().isPresent()) {
                if (!callers.containsKey(call)) {
                    paths.continuing(call).forEach(pending::add);
                }
                callers.computeIfAbsent(call, key -> new ArrayList<>()).add(step);
            } else {
                stops.add(step);
            }
        }
    }

    /** Returns, for each step at which the search stops, a shortest route from each beginning that reaches it. */
    List<List<Route>> routes() {
        return stops.stream().map(this::routesTo).toList();
    }

    private List<Route> routesTo(Step stop) {
        List<Route> found = new ArrayList<>();
        Set<Step.Call> seen = new HashSet<>();
        for (Deque<Trail> pending = new ArrayDeque<>(List.of(new Trail(stop, null))); !pending.isEmpty(); ) {
            Trail trail = pending.pop();
            Step step = trail.step();
            Route beginning = beginnings.get(step.key());
            if (beginning != null) {
                found.add(new Route(beginning.start(), beginning.verdict(), false, trail.steps()));
            }
            Step.Call call = new Step.Call(step.member(), step.reach());
            if (step.start().isEmpty() && seen.add(call)) {
                callers.getOrDefault(call, List.of()).forEach(caller -> pending.add(new Trail(caller, trail)));
            }
        }
        return found;
    }
}
