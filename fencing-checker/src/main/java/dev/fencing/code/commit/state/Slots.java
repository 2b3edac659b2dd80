package dev.fencing.code.commit.state;

import dev.fencing.budget.Budget;
import dev.fencing.code.commit.state.State.Slot;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The values of a {@link State}. Each call has a map of its own, so a callee neither copies nor compares the variables
 * of its callers.
 */
public record Slots(Map<Integer, Map<Slot, Tracked>> byCall) {

    static final Slots NONE = new Slots(Map.of());

    public Tracked getOrDefault(Slot slot, Tracked absent) {
        return of(slot.call()).getOrDefault(slot, absent);
    }

    /** Returns the values of the variables, without those of operands. */
    public Stream<Tracked> ofVariables() {
        return byCall.values().stream()
                .flatMap(values -> values.entrySet().stream())
                .filter(each -> !each.getKey().name().isEmpty())
                .map(Map.Entry::getValue);
    }

    Slots with(Slot slot, Tracked value) {
        return value.equals(of(slot.call()).get(slot)) ? this : changed(slot.call(), all -> all.put(slot, value));
    }

    Slots without(int call, Predicate<Slot> isDead) {
        return of(call).keySet().stream().noneMatch(isDead)
                ? this
                : changed(call, all -> all.keySet().removeIf(isDead));
    }

    Slots replacing(Predicate<Tracked> isAffected, UnaryOperator<Tracked> change) {
        Slots result = this;
        for (int call : byCall.keySet()) {
            Budget.spend(of(call).size());
            if (of(call).values().stream().anyMatch(isAffected)) {
                result = result.changed(
                        call,
                        all -> all.replaceAll((slot, value) -> isAffected.test(value) ? change.apply(value) : value));
            }
        }
        return result;
    }

    /** Adds to each variable the claims on which it depends in another state. */
    Slots absorb(Slots other) {
        Slots result = this;
        for (int call : other.byCall.keySet()) {
            if (!of(call).equals(other.of(call))) {
                result = result.changed(
                        call,
                        all -> other.of(call).forEach((slot, value) -> {
                            if (all.containsKey(slot) || call == Slot.SHARED) {
                                Tracked own = all.getOrDefault(slot, Tracked.UNKNOWN);
                                all.put(slot, own.claims().containsAll(value.claims()) ? own : own.join(value));
                            }
                        }));
            }
        }
        return result;
    }

    /** An operand that only one of the paths has evaluated is known on neither. */
    Slots join(Slots other) {
        Slots result = this;
        for (int call : ClaimId.union(byCall.keySet(), other.byCall.keySet())) {
            Map<Slot, Tracked> others = other.of(call);
            if (!of(call).equals(others)) {
                result = result.changed(call, all -> {
                    all.replaceAll((slot, value) -> value.join(others.getOrDefault(slot, Tracked.UNKNOWN)));
                    others.forEach((slot, value) -> all.computeIfAbsent(slot, any -> value.join(Tracked.UNKNOWN)));
                });
            }
        }
        return result;
    }

    private Map<Slot, Tracked> of(int call) {
        return byCall.getOrDefault(call, Map.of());
    }

    private Slots changed(int call, Consumer<Map<Slot, Tracked>> change) {
        Budget.spend(50 + 5L * of(call).size() + byCall.size());
        Map<Slot, Tracked> values = new HashMap<>(of(call));
        change.accept(values);
        Map<Integer, Map<Slot, Tracked>> all = new HashMap<>(byCall);
        all.compute(call, (key, old) -> values.isEmpty() ? null : values);
        return new Slots(all);
    }
}
