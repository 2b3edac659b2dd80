package dev.fencing.code.paths;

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
public record ReachedWrite(Step step, List<Step> path, List<Step> others) {

    /** A step, the one that calls its member, and the call above it that told the entity of generic code. */
    private record Trail(Step step, @Nullable Trail caller, Optional<Step> telling) {
        /** A statement with a text of its own, such as the query of a base repository, is known by that text. */
        Step identifying() {
            return step.own().flatMap(Write::sql).isPresent() ? step : telling.orElse(step);
        }

        List<Step> steps() {
            Deque<Step> steps = new ArrayDeque<>();
            Stream.iterate(this, Objects::nonNull, Trail::caller).forEach(each -> steps.push(each.step()));
            return List.copyOf(steps);
        }
    }

    /** Returns the writes below a step, nearest first. */
    static List<ReachedWrite> below(Step first, Paths paths) {
        Map<Step.Key, List<Trail>> found = new LinkedHashMap<>();
        Set<List<Object>> seen = new HashSet<>();
        for (Deque<Trail> pending = new ArrayDeque<>(List.of(new Trail(first, null, Optional.empty())));
                !pending.isEmpty(); ) {
            Trail trail = pending.pop();
            Step step = trail.step();
            if (!(step.next() instanceof Step.Call call)
                    || paths.continuing(call).findAny().isEmpty()) {
                found.computeIfAbsent(trail.identifying().key(), key -> new ArrayList<>())
                        .add(trail);
                continue;
            }
            Optional<Step> telling = call.reach().open().isEmpty()
                    ? Optional.empty()
                    : step.reach().open().isEmpty() ? Optional.of(step) : trail.telling();
            if (seen.add(List.of(call, telling.map(Step::key)))) {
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
