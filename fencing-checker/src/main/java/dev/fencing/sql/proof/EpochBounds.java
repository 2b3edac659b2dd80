package dev.fencing.sql.proof;

import dev.fencing.sql.Tokens;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

/**
 * What a SQL condition proves about a row's epoch and sequence number. For example, {@code writer_epoch < :epoch}
 * proves that the row's epoch is older than {@code :epoch}. The sequence number is an optional column that orders the
 * writes of one claim.
 *
 * @param bounds how the row's epoch compares with each value that may be the claim's epoch, by {@link EpochRef#key()}
 * @param anyValue the bound that would hold if every compared value, even the 5 of {@code writer_epoch < 5}, were the
 *     claim's epoch; used only to explain a failed proof
 * @param isNull whether the row's epoch is certainly NULL
 * @param isNotNull whether the row's epoch is certainly not NULL
 * @param sequence the values that the row's sequence number is less than
 * @param equal the parameters that the row's epoch is proved to equal, by {@link EpochRef#key()}, each with its
 *     occurrences in the SQL
 * @param why the reason to report if no bound was found
 */
public record EpochBounds(
        Map<String, Bound> bounds,
        Optional<Bound> anyValue,
        boolean isNull,
        boolean isNotNull,
        Set<String> sequence,
        Map<String, List<EpochUse>> equal,
        Optional<Reason> why) {

    /**
     * An upper bound on the row's epoch, such as the one that {@code writer_epoch < :epoch} proves.
     *
     * @param sequence for {@link Strength#IN_SEQUENCE}, the values that bound the row's sequence number
     * @param uses the occurrences of the claim's epoch that the bound depends on
     * @param culprit a compared value that is not the claim's epoch
     */
    public record Bound(Strength strength, Set<String> sequence, List<EpochUse> uses, Optional<Culprit> culprit) {

        private Bound and(Bound other) {
            return other.strength.compareTo(strength) > 0 ? other : this;
        }

        private Bound or(Bound other) {
            Strength weaker = strength.compareTo(other.strength) < 0 ? strength : other.strength;
            Set<String> both = sequences(other);
            return new Bound(
                    weaker == Strength.IN_SEQUENCE && both.isEmpty() ? Strength.AT_MOST : weaker,
                    both,
                    Stream.concat(uses.stream(), other.uses.stream()).distinct().toList(),
                    culprit.or(other::culprit));
        }

        private Set<String> sequences(Bound other) {
            if (strength == Strength.OLDER) {
                return other.sequence;
            }
            if (other.strength == Strength.OLDER) {
                return sequence;
            }
            Set<String> both = new LinkedHashSet<>(sequence);
            both.retainAll(other.sequence);
            return both;
        }

        private Bound with(Set<String> smallerThan) {
            return strength == Strength.AT_MOST && !smallerThan.isEmpty()
                    ? new Bound(Strength.IN_SEQUENCE, smallerThan, uses, culprit)
                    : this;
        }
    }

    /**
     * A value that the SQL uses where the claim's epoch is needed, such as 5 in {@code writer_epoch < 5}. {@code why}
     * says what the value is instead, such as "a literal".
     */
    public record Culprit(Tokens value, String why) {}

    public static EpochBounds nothing() {
        return new EpochBounds(Map.of(), Optional.empty(), false, false, Set.of(), Map.of(), Optional.empty());
    }

    public static EpochBounds nothing(Reason why) {
        return new EpochBounds(Map.of(), Optional.empty(), false, false, Set.of(), Map.of(), Optional.of(why));
    }

    static EpochBounds epochIsNull() {
        return new EpochBounds(Map.of(), Optional.empty(), true, false, Set.of(), Map.of(), Optional.empty());
    }

    static EpochBounds epochIsNotNull() {
        return new EpochBounds(Map.of(), Optional.empty(), false, true, Set.of(), Map.of(), Optional.empty());
    }

    static EpochBounds sequenceBelow(String value) {
        return new EpochBounds(Map.of(), Optional.empty(), false, false, Set.of(value), Map.of(), Optional.empty());
    }

    static EpochBounds bound(Map<String, Bound> bounds, Bound anyValue) {
        return new EpochBounds(bounds, Optional.of(anyValue), false, false, Set.of(), Map.of(), Optional.empty());
    }

    static EpochBounds equalTo(String key, List<EpochUse> uses) {
        return new EpochBounds(Map.of(), Optional.empty(), false, true, Set.of(), Map.of(key, uses), Optional.empty());
    }

    /**
     * Returns a copy with a new {@link #why}: the explanation for the user if the condition does not fence the write.
     */
    EpochBounds because(Reason reason) {
        return new EpochBounds(bounds, anyValue, isNull, isNotNull, sequence, equal, Optional.of(reason));
    }

    /**
     * Returns the facts that still hold if the row's epoch may also be NULL, as in the ELSE branch of {@code CASE WHEN
     * epoch >= :epoch}. Only the upper bounds on the epoch remain, without those that also compare the sequence column.
     */
    EpochBounds orUnknown() {
        Map<String, Bound> certain = new LinkedHashMap<>(bounds);
        certain.values().removeIf(bound -> bound.strength() == Strength.IN_SEQUENCE);
        return new EpochBounds(certain, anyValue, isNull, false, Set.of(), Map.of(), why);
    }

    /**
     * Returns a copy in which each "at most the claim's epoch" bound also says that, if the epochs are equal, the row's
     * sequence number is less than {@code step}. This is what {@code (epoch, seq) < (:epoch, :step)} proves.
     */
    EpochBounds inSequence(String step) {
        Map<String, Bound> stepped = new LinkedHashMap<>(bounds);
        stepped.replaceAll((key, bound) -> bound.with(Set.of(step)));
        return new EpochBounds(
                stepped, anyValue.map(bound -> bound.with(Set.of(step))), isNull, isNotNull, sequence, equal, why);
    }

    /**
     * Returns the facts that follow from {@code a AND b}, where this object describes {@code a} and {@code other}
     * describes {@code b}.
     */
    public EpochBounds and(EpochBounds other) {
        Set<String> smaller = new LinkedHashSet<>(sequence);
        smaller.addAll(other.sequence);
        Map<String, Bound> merged = new LinkedHashMap<>(bounds);
        other.bounds.forEach((key, bound) -> merged.merge(key, bound, Bound::and));
        merged.replaceAll((key, bound) -> bound.with(smaller));
        Map<String, List<EpochUse>> same = new LinkedHashMap<>(equal);
        other.equal.forEach(same::putIfAbsent);
        return new EpochBounds(
                merged,
                either(anyValue, other.anyValue, Bound::and).map(bound -> bound.with(smaller)),
                isNull || other.isNull,
                isNotNull || other.isNotNull,
                smaller,
                same,
                why.or(other::why));
    }

    /**
     * Returns the facts that follow from {@code a OR b}, where this object describes {@code a} and {@code other}
     * describes {@code b}.
     */
    EpochBounds or(EpochBounds other) {
        Set<String> smaller = new LinkedHashSet<>(sequence);
        smaller.retainAll(other.sequence);
        Map<String, List<EpochUse>> same = new LinkedHashMap<>();
        equal.forEach((key, uses) -> {
            if (other.equal.containsKey(key)) {
                same.put(
                        key,
                        Stream.concat(uses.stream(), other.equal.getOrDefault(key, List.of()).stream())
                                .toList());
            }
        });
        return new EpochBounds(
                isNull ? other.bounds : other.isNull ? bounds : commonBounds(other),
                isNull ? other.anyValue : other.isNull ? anyValue : both(anyValue, other.anyValue),
                isNull && other.isNull,
                isNotNull && other.isNotNull,
                smaller,
                same,
                why.or(other::why));
    }

    private Map<String, Bound> commonBounds(EpochBounds other) {
        Map<String, Bound> common = new LinkedHashMap<>();
        bounds.forEach((key, bound) -> {
            Bound second = other.bounds.get(key);
            if (second != null) {
                common.put(key, bound.or(second));
            }
        });
        return common;
    }

    private static Optional<Bound> both(Optional<Bound> one, Optional<Bound> other) {
        return one.isPresent() && other.isPresent() ? Optional.of(one.get().or(other.get())) : Optional.empty();
    }

    private static Optional<Bound> either(Optional<Bound> one, Optional<Bound> other, BinaryOperator<Bound> merge) {
        return one.isPresent() && other.isPresent()
                ? Optional.of(merge.apply(one.get(), other.get()))
                : one.or(() -> other);
    }
}
