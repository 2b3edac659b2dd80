package dev.fencing.sqlrules.fix;

import dev.fencing.finding.Edit;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.syntax.clauses.Query;
import dev.fencing.sql.writes.Assignment;
import dev.fencing.sql.writes.Write;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;

/** Generates candidate fixes for an INSERT: the epoch in its values, and the predicate in its upsert clause. */
record InsertFixes(EpochClauses clauses, Write.Insert insert) {

    /**
     * Returns the candidate fixes. Each candidate is a list of edits.
     *
     * @param conditionIsFenced whether the upsert's condition already compares the epoch correctly
     */
    List<List<Edit>> candidates(String epoch, boolean conditionIsFenced) {
        if (hasAmbiguousTarget(insert)) {
            return List.of();
        }
        List<List<Edit>> rows = new ArrayList<>();
        if (!(insert.onExisting() instanceof Write.OnExisting.Fails)) {
            rows.addAll(EpochClauses.NO_CHANGE);
        }
        rows(epoch).ifPresent(rows::add);
        return EpochClauses.combine(rows, existing(conditionIsFenced));
    }

    /** Whether MySQL's upsert also reads its own table by that name, so that nothing can name the existing row. */
    static boolean hasAmbiguousTarget(Write.Insert insert) {
        return insert.onExisting() instanceof Write.OnExisting.Assigns
                && insert.source() instanceof Write.Source.Query source
                && Query.of(source.query())
                        .first()
                        .from()
                        .named(CandidateFixes.nameOf(insert.target()).toLowerCase(Locale.ROOT))
                        .isPresent();
    }

    private Optional<List<Edit>> rows(String epoch) {
        StatementLayout layout = clauses.layout();
        if (insert.columns().isEmpty()) {
            return Optional.empty();
        }
        List<List<Tokens>> rows = insert.source() instanceof Write.Source.Values values
                ? values.rows()
                : List.of(((Write.Source.Query) insert.source()).items());
        int position = insert.columns().get().indexOf(clauses.epochColumn());
        List<Edit> edits = new ArrayList<>();
        for (List<Tokens> row : rows) {
            if (row.size() != insert.columns().get().size() || row.isEmpty()) {
                return Optional.empty();
            }
            if (position < 0) {
                edits.add(FixEdits.insert(row.get(row.size() - 1).end(), ", " + stored(epoch)));
            } else {
                edits.add(FixEdits.replace(row.get(position), epoch));
            }
        }
        if (position < 0 && !isSetForm()) {
            int open = layout.indexAt(insert.target().written().end());
            while (open < layout.tokens().size() && layout.closing(open) < 0) {
                open++;
            }
            int close = layout.closing(open);
            if (close < 0) {
                return Optional.empty();
            }
            edits.add(FixEdits.insert(layout.endBefore(close), ", " + clauses.epochColumn()));
        }
        return edits.isEmpty() ? Optional.empty() : Optional.of(edits);
    }

    private String stored(String epoch) {
        return isSetForm() ? clauses.epochColumn() + " = " + epoch : epoch;
    }

    /** Whether the INSERT has MySQL's form {@code INSERT INTO t SET a = 1}. */
    private boolean isSetForm() {
        StatementLayout layout = clauses.layout();
        return layout.tokens().is(layout.indexAt(insert.target().written().end()), "SET");
    }

    private List<List<Edit>> existing(boolean conditionIsFenced) {
        if (insert.onExisting() instanceof Write.OnExisting.Updates updates) {
            return updates(updates, conditionIsFenced);
        }
        return insert.onExisting() instanceof Write.OnExisting.Assigns assigns
                ? assigns(assigns)
                : EpochClauses.NO_CHANGE;
    }

    private List<List<Edit>> updates(Write.OnExisting.Updates updates, boolean conditionIsFenced) {
        String incoming = updates.incoming().toUpperCase(Locale.ROOT) + "." + clauses.epochColumn();
        OptionalInt whereOffset = updates.condition().parts().isEmpty()
                ? clauses.whereOffsetAfter(updates.assignments())
                : OptionalInt.empty();
        List<List<Edit>> conditions = conditionIsFenced
                ? EpochClauses.NO_CHANGE
                : clauses.withEpochPredicate(
                        updates.condition(),
                        whereOffset,
                        clauses.column(CandidateFixes.nameOf(insert.target())),
                        incoming);
        List<List<Edit>> stored = new ArrayList<>(EpochClauses.NO_CHANGE);
        stored.addAll(clauses.stores(updates.assignments(), incoming));
        return EpochClauses.combine(stored, conditions);
    }

    /**
     * Fixes MySQL's {@code ON DUPLICATE KEY UPDATE}. It has no WHERE clause, so each assignment gets its own condition:
     * {@code a = IF(writer_epoch < VALUES(writer_epoch), VALUES(a), a)}. The epoch is assigned last, because later
     * assignments would see its new value.
     */
    private List<List<Edit>> assigns(Write.OnExisting.Assigns assigns) {
        StatementLayout layout = clauses.layout();
        String column = clauses.epochColumn();
        String incoming = assigns.incoming()
                .map(row -> layout.spelled(row.name()).orElse(row.name()) + "."
                        + row.nameOf(column, insert.columns().orElse(List.of())))
                .orElse("VALUES(" + column + ")");
        String table = CandidateFixes.nameOf(insert.target());
        // The row's alias, or a table of the query, may have columns of the same names.
        boolean qualifies = assigns.incoming().isPresent() || insert.source() instanceof Write.Source.Query;
        String storedEpoch = qualifies ? clauses.column(table) : column;
        List<Edit> edits = new ArrayList<>();
        boolean assigned = false;
        for (Assignment assignment : assigns.assignments()) {
            if (assignment.value().isEmpty() || assigned) {
                return List.of();
            }
            assigned = assignment.column().equals(column);
            String old = (qualifies ? layout.spelled(table).orElse(table) + "." : "")
                    + layout.spelled(assignment.column()).orElse(assignment.column());
            if (assigned) {
                edits.add(FixEdits.replace(assignment.value(), "GREATEST(" + storedEpoch + ", " + incoming + ")"));
            } else if (!assignment.value().is(0, "IF") && !assignment.value().is(0, "CASE")) {
                edits.add(FixEdits.insert(
                        assignment.value().start(),
                        "IF(" + storedEpoch + " " + clauses.operator() + " " + incoming + ", "));
                edits.add(FixEdits.insert(assignment.value().end(), ", " + old + ")"));
            }
        }
        if (!assigned && !assigns.assignments().isEmpty()) {
            Tokens last =
                    assigns.assignments().get(assigns.assignments().size() - 1).value();
            edits.add(
                    FixEdits.insert(last.end(), ", " + column + " = GREATEST(" + storedEpoch + ", " + incoming + ")"));
        }
        return List.of(edits);
    }
}
