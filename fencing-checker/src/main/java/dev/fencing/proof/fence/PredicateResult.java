package dev.fencing.proof.fence;

import dev.fencing.proof.EpochBounds;
import dev.fencing.proof.EpochBounds.Bound;
import dev.fencing.proof.fence.Verdict.TokenUse;
import dev.fencing.table.FencedTable;
import dev.fencing.table.FencedTable.Comparison;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Whether a condition is a sufficient epoch predicate for a table.
 *
 * @param table the written table
 * @param facts the bounds that the condition implies
 * @param proved the sufficient bounds, by {@link EpochRef#key()}
 */
record PredicateResult(FencedTable table, EpochBounds facts, Map<String, Bound> proved) {

    static PredicateResult of(EpochBounds facts, FencedTable table) {
        Map<String, Bound> proved = new LinkedHashMap<>();
        facts.bounds().forEach((token, bound) -> {
            if (isSufficient(bound, table)) {
                proved.put(token, bound);
            }
        });
        return new PredicateResult(table, facts, proved);
    }

    /** Whether the condition admits only rows that the claim may overwrite. */
    boolean holds() {
        return facts.isNull() || !proved.isEmpty();
    }

    /**
     * Returns the occurrences of the claim's epoch in the first sufficient bound. One bound is enough for the proof.
     */
    List<TokenUse> uses() {
        return facts.isNull() || proved.isEmpty()
                ? List.of()
                : proved.values().iterator().next().uses();
    }

    /** Returns the verdict that explains why the predicate is insufficient. */
    Verdict missing() {
        Optional<Bound> bound = facts.anyValue();
        if (bound.isPresent() && bound.get().culprit().isPresent() && isSufficient(bound.get(), table)) {
            EpochBounds.Culprit culprit = bound.get().culprit().get();
            return new Verdict.NotFromClaim(
                    culprit.value(),
                    "it compares " + table.epochColumn() + " with "
                            + culprit.value().asWritten() + ", which is " + culprit.why());
        }
        if (bound.isPresent() && !isSufficient(bound.get(), table)) {
            return new Verdict.MissingPredicate("its condition also matches an equal epoch, and " + table.name()
                    + " is strict (one write per row and epoch)");
        }
        if (bound.isPresent()) {
            return new Verdict.MissingPredicate(
                    "the branches of its OR compare " + table.epochColumn() + " with different tokens");
        }
        return new Verdict.MissingPredicate(facts.why()
                .orElse("its condition does not compare " + table.epochColumn() + " with the claim's epoch"));
    }

    private static boolean isSufficient(Bound bound, FencedTable table) {
        return switch (bound.strength()) {
            case OLDER -> true;
            case IN_SEQUENCE -> table.sequenceColumn().isPresent() || table.comparison() == Comparison.REENTRANT;
            case AT_MOST -> table.comparison() == Comparison.REENTRANT;
        };
    }
}
