package dev.fencing.java.jobs.paths;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A write below a step.
 *
 * @param step the step that identifies it. In generic code, that is the call that tells the entity.
 * @param path a shortest path to it, whose last step is the write itself
 * @param others the further writes of the generic code that the same call reaches
 */
public record ReachedWrite(PathStep step, List<PathStep> path, List<PathStep> others) {

    private record Visit(PathStep.Call call, Optional<PathStep.Key> telling) {}

    /** A step, the one that calls its member, and the call above it that told the entity of generic code. */
    private record Trail(PathStep step, @Nullable Trail caller, Optional<PathStep> telling) {
        /** A statement with a text of its own, such as the query of a base repository, is known by that text. */
        PathStep identifying() {
            return step.own().flatMap(PathWrite::sql).isPresent() ? step : telling.orElse(step);
        }

        List<PathStep> steps() {
            Deque<PathStep> steps = new ArrayDeque<>();
            Stream.iterate(this, Objects::nonNull, Trail::caller).forEach(each -> steps.push(each.step()));
            return List.copyOf(steps);
        }
    }

    /** Returns the writes below a step, nearest first. */
    static List<ReachedWrite> below(PathStep first, Paths paths) {
        Map<PathStep.Key, List<Trail>> found = new LinkedHashMap<>();
        Set<Visit> seen = new HashSet<>();
        for (Deque<Trail> pending = new ArrayDeque<>(List.of(new Trail(first, null, Optional.empty())));
                !pending.isEmpty(); ) {
            Trail trail = pending.pop();
            PathStep step = trail.step();
            if (!(step.next() instanceof PathStep.Call call)
                    || paths.continuing(call).findAny().isEmpty()) {
                found.computeIfAbsent(trail.identifying().key(), key -> new ArrayList<>())
                        .add(trail);
                continue;
            }
            Optional<PathStep> telling = call.reach().open().isEmpty()
                    ? Optional.empty()
                    : step.reach().open().isEmpty() ? Optional.of(step) : trail.telling();
            if (seen.add(new Visit(call, telling.map(PathStep::key)))) {
                paths.continuing(call).forEach(next -> pending.add(new Trail(next, trail, telling)));
            }
        }
        // Recursion alone reaches no write, but a finding must not be left without one.
        return found.isEmpty()
                ? List.of(new ReachedWrite(first, List.of(first), List.of()))
                : found.values().stream()
                        .map(trails -> new ReachedWrite(
                                trails.get(0).identifying(),
                                trails.get(0).steps(),
                                trails.stream().skip(1).map(Trail::step).toList()))
                        .toList();
    }
}
