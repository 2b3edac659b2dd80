package dev.fencing.sql.proof.fence;

import dev.fencing.sql.proof.EpochBounds;
import dev.fencing.sql.proof.EpochBoundsInference;
import dev.fencing.sql.proof.ProofRules;
import dev.fencing.sql.proof.Reason;
import dev.fencing.sql.proof.Scope;
import dev.fencing.sql.tables.Declarations;
import dev.fencing.sql.tables.FencedTable;
import dev.fencing.sql.writes.Assignment;
import dev.fencing.sql.writes.TableReference;
import dev.fencing.sql.writes.Write;
import java.util.List;

/** Proves that a write is fenced: it changes only rows with an older epoch, and stores the claim's epoch in them. */
public final class FenceProof {

    private FenceProof() {}

    /**
     * Checks whether one write to a fenced table is fenced.
     *
     * @param table the fenced table that the statement writes
     * @param declarations all declared tables, including those that the statement reads
     */
    public static Verdict prove(Write.ToTable write, FencedTable table, ProofRules rules, Declarations declarations) {
        if (write instanceof Write.Update update) {
            Scope scope = scope(update, table, rules, update.others());
            return update(
                    scope, new EpochBoundsInference(scope).where(update.condition()), update.assignments(), table);
        }
        if (write instanceof Write.Delete delete) {
            Scope scope = scope(delete, table, rules, delete.others());
            return delete(scope, new EpochBoundsInference(scope).where(delete.condition()), table);
        }
        if (write instanceof Write.Insert insert) {
            return new InsertProof(insert, table, rules, declarations).verdict();
        }
        if (write instanceof Write.Merge merge) {
            return new MergeProof(merge, table, rules, declarations).verdict();
        }
        return new Verdict.MissingPredicate(Reason.Kind.CONDITION_IMPOSSIBLE.saying(
                "it cannot have a condition on " + rules.wording().column(table.epochColumn())));
    }

    static Scope scope(Write.ToTable write, FencedTable table, ProofRules rules, List<TableReference> others) {
        return Scope.of(write, table.epochColumn(), table.sequenceColumn(), others, rules);
    }

    /**
     * Checks that an update has an epoch predicate and stores the claim's epoch. {@code facts} is what its condition
     * proves about the row's epoch.
     */
    static Verdict update(Scope scope, EpochBounds facts, List<Assignment> assignments, FencedTable table) {
        PredicateResult predicate = PredicateResult.of(facts, table);
        return predicate.holds()
                ? new StoredEpoch(scope, predicate).verdict(assignments)
                : predicate.missing(scope.wording());
    }

    /**
     * Checks that a delete has an epoch predicate. {@code facts} is what its condition proves about the row's epoch.
     */
    static Verdict delete(Scope scope, EpochBounds facts, FencedTable table) {
        PredicateResult predicate = PredicateResult.of(facts, table);
        return predicate.holds() ? new Verdict.Fenced(predicate.uses()) : predicate.missing(scope.wording());
    }
}
