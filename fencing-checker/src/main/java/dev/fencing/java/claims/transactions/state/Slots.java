package dev.fencing.java.claims.transactions.state;

import dev.fencing.java.budget.Budget;
import dev.fencing.java.claims.transactions.state.State.Slot;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The values of a {@link State}. Each call has a map of its own, so a callee neither copies nor compares the variables
 * of its callers.
 *
 * @param observer is told of each way in which code may reach a value that is not in a variable of its own
 */
public record Slots(Map<Integer, Map<Slot, TrackedValue>> byCall, Consumer<Access> observer) {

    /** The use of a field or a mark, or a search of all slots. */
    public interface Access {
        boolean reaches(Slot slot, TrackedValue value);
    }

    /** A test or a change of one of the {@link PathMark.Missed} marks, which are kept beside the slots. */
    public record OfMark(PathMark mark) implements Access {
        @Override
        public boolean reaches(Slot slot, TrackedValue value) {
            return false;
        }
    }

    private record OfField(Slot field) implements Access {
        @Override
        public boolean reaches(Slot slot, TrackedValue value) {
            return slot.equals(field);
        }
    }

    static final Slots NONE = new Slots(Map.of(), access -> {});

    public Slots observedBy(Consumer<Access> other) {
        return new Slots(byCall, other);
    }

    public TrackedValue getOrDefault(Slot slot, TrackedValue absent) {
        use(slot);
        return of(slot.call()).getOrDefault(slot, absent);
    }

    /** Returns the values of the fields that some accesses use. */
    public Stream<TrackedValue> ofFields(Predicate<Access> isMade) {
        return of(Slot.SHARED).entrySet().stream()
                .filter(each -> isMade.test(new OfField(each.getKey())))
                .map(Map.Entry::getValue);
    }

    /** Returns the values of the application's fields, without the keys of locked rows. */
    public Stream<TrackedValue> ofNamedFields() {
        return of(Slot.SHARED).entrySet().stream()
                .filter(each -> !each.getKey().name().isEmpty())
                .map(Map.Entry::getValue);
    }

    /** Returns the claims of the variables, without those of operands. */
    public Stream<ClaimId> claimsOfVariables() {
        observer.accept((slot, value) -> !value.claims().isEmpty());
        return byCall.values().stream()
                .flatMap(values -> values.entrySet().stream())
                .filter(each -> !each.getKey().name().isEmpty())
                .flatMap(each -> each.getValue().claims().stream());
    }

    /** Whether other slots differ only where some access does not reach. */
    public boolean looksLike(Slots other, Access access) {
        return Stream.concat(missingIn(other), other.missingIn(this))
                .noneMatch(each -> access.reaches(each.getKey(), each.getValue()));
    }

    private Stream<Map.Entry<Slot, TrackedValue>> missingIn(Slots other) {
        return byCall.keySet().stream()
                .filter(call -> !of(call).equals(other.of(call)))
                .flatMap(call -> of(call).entrySet().stream())
                .filter(each ->
                        !each.getValue().equals(other.of(each.getKey().call()).get(each.getKey())));
    }

    /** Applies the differences between two other sets of slots. */
    public Slots withChanges(Slots before, Slots after) {
        Slots result = this;
        for (int call : ClaimId.union(before.byCall.keySet(), after.byCall.keySet())) {
            Map<Slot, TrackedValue> old = before.of(call);
            Map<Slot, TrackedValue> now = after.of(call);
            if (of(call).equals(old)) {
                // Paths that share one map are cheap to join.
                result = result.withCall(call, now);
            } else {
                result = result.changed(call, all -> {
                    all.keySet().removeIf(slot -> old.containsKey(slot) && !now.containsKey(slot));
                    now.forEach((slot, value) -> {
                        if (!value.equals(old.get(slot))) {
                            all.put(slot, value);
                        }
                    });
                });
            }
        }
        return result;
    }

    Slots with(Slot slot, TrackedValue value) {
        use(slot);
        return value.equals(of(slot.call()).get(slot)) ? this : changed(slot.call(), all -> all.put(slot, value));
    }

    Slots without(int call, Predicate<Slot> isDead) {
        return of(call).keySet().stream().noneMatch(isDead)
                ? this
                : changed(call, all -> all.keySet().removeIf(isDead));
    }

    Slots replacing(Predicate<TrackedValue> isAffected, UnaryOperator<TrackedValue> change) {
        observer.accept((slot, value) -> isAffected.test(value));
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
                                TrackedValue own = all.getOrDefault(slot, TrackedValue.UNKNOWN);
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
            Map<Slot, TrackedValue> others = other.of(call);
            if (!of(call).equals(others)) {
                result = result.changed(call, all -> {
                    all.replaceAll((slot, value) -> value.join(others.getOrDefault(slot, TrackedValue.UNKNOWN)));
                    others.forEach((slot, value) -> {
                        if (!all.containsKey(slot)) {
                            all.put(slot, value.join(TrackedValue.UNKNOWN));
                        }
                    });
                });
            }
        }
        return result;
    }

    private void use(Slot slot) {
        if (slot.call() == Slot.SHARED) {
            observer.accept(new OfField(slot));
        }
    }

    private Map<Slot, TrackedValue> of(int call) {
        return byCall.getOrDefault(call, Map.of());
    }

    private Slots changed(int call, Consumer<Map<Slot, TrackedValue>> change) {
        Budget.spend(50 + 5L * of(call).size());
        Map<Slot, TrackedValue> values = new HashMap<>(of(call));
        change.accept(values);
        return withCall(call, values);
    }

    private Slots withCall(int call, Map<Slot, TrackedValue> values) {
        Budget.spend(byCall.size());
        Map<Integer, Map<Slot, TrackedValue>> all = new HashMap<>(byCall);
        if (values.isEmpty()) {
            all.remove(call);
        } else {
            all.put(call, values);
        }
        return new Slots(all, observer);
    }
}
