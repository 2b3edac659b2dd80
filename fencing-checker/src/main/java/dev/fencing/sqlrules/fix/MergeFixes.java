package dev.fencing.sqlrules.fix;

import dev.fencing.finding.Edit;
import dev.fencing.sql.Dialect;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.Verbs;
import dev.fencing.sql.writes.Write;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Generates the candidate fix for a MERGE. It adds the epoch predicate to each UPDATE and DELETE branch, and stores the
 * claim's epoch in each UPDATE and INSERT branch.
 */
record MergeFixes(EpochClauses clauses, Write.Merge merge, Dialect dialect) {

    /** Returns a single candidate that fixes all WHEN branches, or no candidate if any branch cannot be fixed. */
    List<List<Edit>> candidates(String epoch) {
        StatementLayout layout = clauses.layout();
        List<Edit> edits = new ArrayList<>();
        int branch = 0;
        for (int then : layout.indexesOf("THEN")) {
            boolean writes = Verbs.ROW_EVENTS.upperCase().stream()
                    .anyMatch(verb -> layout.tokens().is(then + 1, verb));
            if (!writes) {
                continue;
            }
            if (branch == merge.branches().size()) {
                return List.of();
            }
            Optional<List<Edit>> one = branch(merge.branches().get(branch), then, epoch);
            if (one.isEmpty()) {
                return List.of();
            }
            edits.addAll(one.get());
            branch++;
        }
        return branch == merge.branches().size() ? List.of(edits) : List.of();
    }

    private Optional<List<Edit>> branch(Write.Branch branch, int then, String epoch) {
        String predicate =
                clauses.column(CandidateFixes.nameOf(merge.target())) + " " + clauses.operator() + " " + epoch;
        if (branch instanceof Write.Branch.Updates updates) {
            return updated(updates, then, predicate, epoch);
        }
        if (branch instanceof Write.Branch.Deletes deletes) {
            return condition(deletes.condition().parts(), then, predicate, epoch);
        }
        return inserted((Write.Branch.Inserts) branch, then, epoch);
    }

    private Optional<List<Edit>> updated(Write.Branch.Updates updates, int then, String predicate, String epoch) {
        List<List<Edit>> stored = clauses.stores(updates.assignments(), epoch);
        if (stored.isEmpty()) {
            return Optional.empty();
        }
        List<Edit> edits = new ArrayList<>(stored.get(0));
        List<Tokens> parts = updates.condition().parts();
        if (dialect.mergeConditionsStandBehind() && parts.isEmpty()) {
            int end = updates.assignments()
                    .get(updates.assignments().size() - 1)
                    .value()
                    .end();
            edits.add(FixEdits.insert(end, " WHERE " + predicate));
            return Optional.of(edits);
        }
        Optional<List<Edit>> condition = condition(parts, then, predicate, epoch);
        condition.ifPresent(edits::addAll);
        return condition.map(any -> edits);
    }

    private Optional<List<Edit>> condition(List<Tokens> parts, int then, String predicate, String epoch) {
        if (parts.isEmpty()) {
            return dialect.mergeConditionsStandBehind()
                    ? Optional.empty()
                    : Optional.of(List.of(FixEdits.insert(clauses.layout().endBefore(then), " AND " + predicate)));
        }
        return parts.size() == 1
                ? Optional.of(clauses.restrict(parts.get(0), predicate, epoch).get(0))
                : Optional.empty();
    }

    private Optional<List<Edit>> inserted(Write.Branch.Inserts inserts, int then, String epoch) {
        StatementLayout layout = clauses.layout();
        int close = layout.closing(then + 2);
        if (inserts.columns().isEmpty()
                || close < 0
                || inserts.columns().get().size() != inserts.values().size()) {
            return Optional.empty();
        }
        int position = inserts.columns().get().indexOf(clauses.epochColumn());
        if (position >= 0) {
            return Optional.of(List.of(FixEdits.replace(inserts.values().get(position), epoch)));
        }
        Tokens last = inserts.values().get(inserts.values().size() - 1);
        return Optional.of(List.of(
                FixEdits.insert(layout.endBefore(close), ", " + clauses.epochColumn()),
                FixEdits.insert(last.end(), ", " + epoch)));
    }
}
