package dev.fencing.java.jobs.paths;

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
final class PathDescent {

    /** A step, and the next one on the way to where the search started. */
    private record Trail(PathStep step, @Nullable Trail next) {
        List<PathStep> steps() {
            return Stream.iterate(this, Objects::nonNull, Trail::next)
                    .map(Trail::step)
                    .toList();
        }
    }

    private final Map<PathStep.Key, ReportedPath> beginnings = new HashMap<>();
    private final Map<PathStep.Call, List<PathStep>> callers = new HashMap<>();
    private final List<PathStep> stops = new ArrayList<>();

    /** {@code passes} is whether the callee of a step is a better place for the finding. */
    PathDescent(Paths paths, List<ReportedPath> routes, BiPredicate<PathStep, PathStep.Call> passes) {
        routes.forEach(route -> beginnings.put(route.first().key(), route));
        Set<PathStep.Key> seen = new HashSet<>();
        Deque<PathStep> pending =
                routes.stream().map(ReportedPath::first).collect(Collectors.toCollection(ArrayDeque::new));
        while (!pending.isEmpty()) {
            PathStep step = pending.pop();
            if (!seen.add(step.key())) {
                continue;
            }
            if (step.next() instanceof PathStep.Call call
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
    List<List<ReportedPath>> routes() {
        return stops.stream().map(this::routesTo).toList();
    }

    private List<ReportedPath> routesTo(PathStep stop) {
        List<ReportedPath> found = new ArrayList<>();
        Set<PathStep.Call> seen = new HashSet<>();
        for (Deque<Trail> pending = new ArrayDeque<>(List.of(new Trail(stop, null))); !pending.isEmpty(); ) {
            Trail trail = pending.pop();
            PathStep step = trail.step();
            ReportedPath beginning = beginnings.get(step.key());
            if (beginning != null) {
                found.add(new ReportedPath(beginning.start(), beginning.verdict(), false, trail.steps()));
            }
            PathStep.Call call = new PathStep.Call(step.member(), step.reach());
            if (step.start().isEmpty() && seen.add(call)) {
                callers.getOrDefault(call, List.of()).forEach(caller -> pending.add(new Trail(caller, trail)));
            }
        }
        return found;
    }
}
