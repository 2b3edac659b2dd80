package dev.fencing.java.claims.transactions.claimcheck;

import dev.fencing.java.budget.Worklist;
import dev.fencing.java.claims.transactions.state.Identity;
import dev.fencing.java.claims.transactions.state.TrackedValue;
import dev.fencing.java.program.resolve.ProgramIndex.KnownField;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Remembers the fields of the objects that the code has built around an epoch, so that {@code new Claim(id,
 * epoch).id()} is known to be {@code id}.
 */
public final class BuiltObjects {

    /** The fields of each object, by its origin. */
    private final Map<Integer, Map<Identity.Step, Identity>> built = new HashMap<>();

    /** Returns the name of a part of a value. */
    public Identity then(Identity whole, Identity.Step step) {
        Map<Identity.Step, Identity> fields =
                whole.path().isEmpty() ? built.getOrDefault(whole.origin(), Map.of()) : Map.of();
        return fields.getOrDefault(step, whole.then(step));
    }

    /** Returns a copy of the fields that can be read through some values, by the origins of their objects. */
    public Map<Integer, Map<Identity.Step, Identity>> reachableFrom(List<TrackedValue> values) {
        Map<Integer, Map<Identity.Step, Identity>> found = new HashMap<>();
        Worklist<Identity> names = Worklist.of(
                values.stream().flatMap(each -> each.identity().stream()).toList());
        for (Identity name : names) {
            Map<Identity.Step, Identity> fields = built.get(name.origin());
            if (fields != null) {
                found.put(name.origin(), Map.copyOf(fields));
                fields.values().forEach(names::add);
            }
        }
        return found;
    }

    /** A field that two paths fill differently has neither of their values. */
    void fill(int place, KnownField field, TrackedValue value) {
        Identity unknown = Identity.at(-place);
        built.computeIfAbsent(place, key -> new HashMap<>())
                .merge(
                        Identity.Step.of(field),
                        value.identity().orElse(unknown),
                        (one, other) -> one.equals(other) ? one : unknown);
    }

    /** Whether a value, or a field of the object that it comes from, was obtained at a place. */
    boolean dependsOn(Identity value, int place) {
        Map<Identity.Step, Identity> fields = built.get(value.origin());
        return value.dependsOn(place)
                || (fields != null && fields.values().stream().anyMatch(field -> field.dependsOn(place)));
    }
}
