package dev.fencing.sqlrules.message;

import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Makes the keys that tell which variants of a dynamic mapper statement have the same finding.
 *
 * <p>Variants with equal keys are hashed together first, so stored fingerprints depend on which keys are equal. Each
 * problem and each fix names its case, and the values that can differ between two variants. Texts may be reworded
 * freely, but these cases and values must stay. {@code DynamicFingerprintsTest} pins them.
 */
final class VariantKey {

    private VariantKey() {}

    /** Each part has its length in front, so that joined keys cannot be confused. */
    static String of(Object... facts) {
        return Stream.of(facts)
                .map(String::valueOf)
                .map(fact -> fact.length() + ":" + fact)
                .collect(Collectors.joining());
    }
}
