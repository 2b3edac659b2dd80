package dev.fencing.sql.proof.fence;

import dev.fencing.sql.proof.EpochBounds;
import dev.fencing.sql.proof.EpochBounds.Bound;
import dev.fencing.sql.proof.EpochUse;
import dev.fencing.sql.proof.Reason;
import dev.fencing.sql.tables.FencedTable;
import dev.fencing.sql.tables.FencedTable.Comparison;
import dev.fencing.sql.tables.Wording;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The result of checking whether a write's condition is an epoch predicate that is strong enough for the table. For
 * example, {@code writer_epoch <= :epoch} is enough only if a claim may write the same row more than once.
 *
 * @param table the written table
 * @param facts what the condition proves about the row's epoch
 * @param proved the bounds on the row's epoch that are strong enough for the table, by {@link EpochRef#key()}
 */
record PredicateResult(FencedTable table, EpochBounds facts, Map<String, Bound> proved) {

    static PredicateResult of(EpochBounds facts, FencedTable table) {
        Map<String, Bound> proved = new LinkedHashMap<>();
        facts.bounds().forEach((key, bound) -> {
            if (isSufficient(bound, table)) {
                proved.put(key, bound);
            }
        });
        return new PredicateResult(table, facts, proved);
    }

    /** Whether the condition is a valid epoch predicate: it matches only rows that the writer's claim may overwrite. */
    boolean holds() {
        return facts.isNull() || !proved.isEmpty();
    }

    /**
     * Returns the SQL parameters that must hold the claim's epoch for the epoch predicate to work. If the condition has
     * several valid epoch predicates, one is enough, so only the first is used.
     */
    List<EpochUse> uses() {
        return facts.isNull() || proved.isEmpty()
                ? List.of()
                : proved.values().iterator().next().uses();
    }

    /** Returns a failing verdict that explains why the write's condition is not a valid epoch predicate. */
    Verdict missing(Wording wording) {
        String epoch = wording.column(table.epochColumn());
        Optional<Bound> bound = facts.anyValue();
        if (bound.isPresent() && bound.get().culprit().isPresent() && isSufficient(bound.get(), table)) {
            EpochBounds.Culprit culprit = bound.get().culprit().get();
            return new Verdict.NotFromClaim(
                    culprit.value(),
                    Reason.Kind.COMPARES_OTHER_VALUE.saying(
                            "it compares " + epoch + " with " + wording.quote(culprit.value()) + ", which is "
                                    + culprit.why(),
                            wording.quote(culprit.value())));
        }
        if (bound.isPresent() && !isSufficient(bound.get(), table)) {
            return new Verdict.MissingPredicate(
                    Reason.Kind.MATCHES_EQUAL.saying("its condition also matches an equal epoch, and "
                            + wording.table(table.name()) + " is strict (one write per row and epoch)"));
        }
        if (bound.isPresent()) {
            return new Verdict.MissingPredicate(Reason.Kind.BRANCHES_DIFFER.saying(
                    "the branches of its OR compare " + epoch + " with different tokens"));
        }
        return new Verdict.MissingPredicate(facts.why()
                .orElse(Reason.Kind.NOT_COMPARED.saying(
                        "its condition does not compare " + epoch + " with the claim's epoch")));
    }

    private static boolean isSufficient(Bound bound, FencedTable table) {
        return switch (bound.strength()) {
            case OLDER -> true;
            case IN_SEQUENCE -> table.sequenceColumn().isPresent() || table.comparison() == Comparison.REENTRANT;
            case AT_MOST -> table.comparison() == Comparison.REENTRANT;
        };
    }
}
