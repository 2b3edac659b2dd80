package dev.fencing.sql.proof.fence;

import dev.fencing.sql.Tokens;
import dev.fencing.sql.proof.EpochBounds;
import dev.fencing.sql.proof.EpochBoundsInference;
import dev.fencing.sql.proof.ProofRules;
import dev.fencing.sql.proof.Reason;
import dev.fencing.sql.proof.Scope;
import dev.fencing.sql.syntax.clauses.Query;
import dev.fencing.sql.syntax.clauses.Select;
import dev.fencing.sql.tables.Declarations;
import dev.fencing.sql.tables.FencedTable;
import dev.fencing.sql.writes.Write;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Proves that a MERGE is fenced. Each of its WHEN branches must be fenced on its own. */
public final class MergeProof {

    private final Write.Merge merge;
    private final FencedTable table;
    private final ProofRules rules;
    private final Declarations declarations;
    private final Scope scope;
    private final EpochBoundsInference facts;

    MergeProof(Write.Merge merge, FencedTable table, ProofRules rules, Declarations declarations) {
        this.merge = merge;
        this.table = table;
        this.rules = rules;
        this.declarations = declarations;
        this.scope = FenceProof.scope(merge, table, rules, List.of(merge.source()));
        this.facts = new EpochBoundsInference(scope);
    }

    Verdict verdict() {
        EpochBounds matched = hasUnmatched(merge.at()) ? EpochBounds.nothing() : facts.where(merge.on());
        EpochBounds updated = EpochBounds.nothing();
        List<Verdict> verdicts = new ArrayList<>();
        for (Write.Branch branch : merge.branches()) {
            if (branch instanceof Write.Branch.Updates updates) {
                updated = facts.where(updates.condition()).and(matched);
                verdicts.add(FenceProof.update(scope, updated, updates.assignments(), table));
            } else if (branch instanceof Write.Branch.Deletes deletes) {
                EpochBounds deleted = facts.where(deletes.condition()).and(matched);
                // In Oracle's UPDATE SET … DELETE WHERE …, only rows that were just updated can be deleted, so the
                // update's condition also applies to the delete.
                verdicts.add(FenceProof.delete(scope, deletesUpdated() ? deleted.and(updated) : deleted, table));
            } else if (branch instanceof Write.Branch.Inserts inserts) {
                verdicts.add(inserted(inserts));
            }
        }
        return Verdicts.mostSevere(verdicts);
    }

    private Verdict inserted(Write.Branch.Inserts inserts) {
        if (inserts.columns().isEmpty()) {
            return new Verdict.NotAdvanced(
                    Reason.Kind.BRANCH_WITHOUT_COLUMNS.saying("its INSERT has no column list, so the value of "
                            + scope.epochInMessages() + " cannot be determined"),
                    List.of());
        }
        Select row = Select.row(merge.at(), inserts.values());
        return new InsertedRows(table, scope, inserts.columns().get(), List.of(row), isFresh(), rules, declarations)
                .verdict();
    }

    /**
     * Whether the query in the MERGE's USING clause has no FROM clause, so that the rows it inserts are new rather than
     * copied from a table.
     */
    private boolean isFresh() {
        Optional<List<Select>> source = merge.source().query().map(Query::of).flatMap(Query::knownBranches);
        return source.isPresent()
                && source.get().stream().allMatch(row -> row.from().isEmpty());
    }

    private boolean deletesUpdated() {
        for (int i = 0; i + 1 < merge.at().size(); i++) {
            if (merge.at().is(i, "DELETE") && merge.at().is(i + 1, "WHERE")) {
                return true;
            }
        }
        return false;
    }

    /**
     * Whether the MERGE has a NOT MATCHED branch other than DO NOTHING. Rows that fail the ON condition then cause a
     * write too, so an epoch predicate in ON does not fence the statement.
     */
    public static boolean hasUnmatched(Tokens statement) {
        for (int i = 0; i + 1 < statement.size(); i++) {
            if (statement.is(i, "NOT") && statement.is(i + 1, "MATCHED")) {
                int then = statement.find(i + 2, "THEN");
                if (!statement.is(then + 1, "DO")) {
                    return true;
                }
            }
        }
        return false;
    }
}
