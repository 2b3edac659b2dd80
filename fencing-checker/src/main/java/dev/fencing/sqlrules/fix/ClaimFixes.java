package dev.fencing.sqlrules.fix;

import dev.fencing.finding.Edit;
import dev.fencing.sql.Dialect;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.writes.Assignment;
import dev.fencing.sql.writes.Write;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Generates candidate fixes that make a claim increment the epoch and return the new epoch to the worker.
 *
 * @param statement the whole statement that contains the claim, including any WITH clause or enclosing SELECT
 * @param nextValue the expression with which the other claims take their epochs from a sequence
 */
record ClaimFixes(EpochClauses clauses, Dialect dialect, Tokens statement, Optional<String> nextValue) {

    /**
     * Returns the candidate fixes for a claim. Each candidate is a list of edits.
     *
     * @param parameter the spelling of a parameter that can receive the new epoch in {@code RETURNING … INTO}, such as
     *     {@code ?}
     */
    List<List<Edit>> candidates(Write.ToTable write, String parameter) {
        String qualifiedEpoch = clauses.column(CandidateFixes.nameOf(write.target()));
        if (write instanceof Write.Update update) {
            String column = update.others().isEmpty() ? clauses.epochColumn() : qualifiedEpoch;
            return withReturnedEpoch(increments(update.assignments(), column), column, parameter);
        }
        if (write instanceof Write.Insert insert) {
            // In ON CONFLICT DO UPDATE, qualify the epoch column: a bare name could also mean the row being inserted.
            return insert.onExisting() instanceof Write.OnExisting.Updates updates
                    ? withReturnedEpoch(
                            increments(updates.assignments(), qualifiedEpoch), clauses.epochColumn(), parameter)
                    : startsAtZero(insert);
        }
        return write instanceof Write.Merge merge ? forMerge(merge, qualifiedEpoch) : List.of();
    }

    private List<List<Edit>> increments(List<Assignment> assignments, String column) {
        return clauses.stores(assignments, nextValue.orElseGet(() -> dialect.nextEpoch(column)));
    }

    private List<List<Edit>> forMerge(Write.Merge merge, String column) {
        List<List<Edit>> all = EpochClauses.NO_CHANGE;
        for (Write.Branch branch : merge.branches()) {
            if (branch instanceof Write.Branch.Updates updates) {
                all = EpochClauses.combine(all, increments(updates.assignments(), column));
            }
        }
        return all;
    }

    /** Makes an INSERT store 0 as the epoch, because a new job has not been claimed yet. */
    private List<List<Edit>> startsAtZero(Write.Insert insert) {
        int epoch = insert.columns().orElse(List.of()).indexOf(clauses.epochColumn());
        if (epoch < 0 || !(insert.source() instanceof Write.Source.Values values)) {
            return List.of();
        }
        List<Edit> edits = new ArrayList<>();
        for (List<Tokens> row : values.rows()) {
            if (row.size() != insert.columns().orElse(List.of()).size()) {
                return List.of();
            }
            edits.add(FixEdits.replace(row.get(epoch), "0"));
        }
        return List.of(edits);
    }

    private List<List<Edit>> withReturnedEpoch(List<List<Edit>> candidates, String column, String parameter) {
        return EpochClauses.combine(candidates, List.of(returnEpoch(column, parameter)));
    }

    /** Adds the epoch column to the statement's RETURNING, OUTPUT or enclosing SELECT list, if it has one. */
    private List<Edit> returnEpoch(String column, String parameter) {
        StatementLayout layout = clauses.layout();
        for (String list : List.of("RETURNING", "OUTPUT")) {
            List<Integer> indexes = layout.indexesOf(list);
            if (!indexes.isEmpty()) {
                String returned = list.equals("OUTPUT") ? "inserted." + clauses.epochColumn() : column;
                return addToColumnList(layout, indexes.get(0) + 1, returned, parameter);
            }
        }
        // H2 returns the updated rows through an enclosing query: SELECT id FROM FINAL TABLE (UPDATE …)
        int update = StatementLayout.of(statement).indexAt(layout.tokens().start());
        boolean isInFinalTable = statement.text() == layout.tokens().text()
                && statement.is(0, "SELECT")
                && statement.is(update - 2, "TABLE")
                && statement.is(update - 3, "FINAL");
        return isInFinalTable
                ? addToColumnList(StatementLayout.of(statement), 1, clauses.epochColumn(), parameter)
                : List.of();
    }

    /**
     * Appends {@code column} to a list of returned columns, unless the list already includes the epoch.
     *
     * @param first the index of the list's first parameter
     */
    private List<Edit> addToColumnList(StatementLayout whole, int first, String column, String parameter) {
        Tokens tokens = whole.tokens();
        int end = first;
        boolean returnsEpoch = false;
        while (end < tokens.size() && !tokens.isAny(end, "INTO", "FROM", "WHERE", ";")) {
            boolean star = tokens.is(end, "*") && (tokens.is(end - 1, ".") || end == first);
            returnsEpoch |= star || whole.isNamed(end, clauses.epochColumn());
            end = whole.next(end);
        }
        if (returnsEpoch || end == first) {
            return List.of();
        }
        List<Edit> edits = new ArrayList<>();
        edits.add(FixEdits.insert(tokens.get(end - 1).end(), ", " + column));
        if (tokens.is(end, "INTO")) {
            int last = end + 1;
            while (tokens.is(last + 1, ",")) {
                last += 2;
            }
            if (!whole.isParameter(last) || dialect.atNamesAreVariables()) {
                // In RETURNING … INTO v, the target is a variable or table, not a bind parameter. The user would first
                // have to declare a variable for the epoch, so leave the clause unchanged.
                return List.of();
            }
            edits.add(FixEdits.insert(tokens.get(last).end(), ", " + parameter));
        }
        return edits;
    }
}
