package dev.fencing.sql.proof.claim;

import dev.fencing.sql.Tokens;
import dev.fencing.sql.proof.Term;
import dev.fencing.sql.proof.TermParser;
import dev.fencing.sql.syntax.clauses.CaseExpression;
import dev.fencing.sql.syntax.clauses.Query;
import dev.fencing.sql.tables.ClaimTable;
import dev.fencing.sql.writes.Write;

/** What the database returns for a claim or a claim check. */
public enum ClaimOutput {
    COUNT,
    /** A count that includes rows whose epoch it has not raised. By default, MySQL's driver counts all found rows. */
    ANY_COUNT,
    CHANGED_ROWS,
    /** The rows that a query has found. */
    FOUND_ROWS,
    /** One row, with the number of rows that a query has found. */
    ROW_WITH_COUNT,
    /** Rows whose epoch it may not have raised. */
    ANY_ROWS;

    public static ClaimOutput of(Tokens statement, Write write, ClaimTable table) {
        boolean countsLoser = mayKeepEpoch(write, table);
        if (!statement.is(0, "SELECT") && !statement.hasAny("RETURNING", "OUTPUT")) {
            return countsLoser ? ANY_COUNT : COUNT;
        }
        // The query after WITH sees the table as it was before the claim.
        boolean readsTable = statement.is(0, "WITH")
                && EpochQuery.of(statement, table)
                        .filter(query -> query.kind() != EpochQuery.Kind.SESSION)
                        .isPresent()
                && Query.of(statement).branches().stream()
                        .allMatch(select -> select.from().sources().size() == 1);
        return readsTable || countsLoser ? ANY_ROWS : CHANGED_ROWS;
    }

    public boolean hasRows() {
        return this != COUNT && this != ANY_COUNT;
    }

    /**
     * With {@code epoch = CASE … ELSE epoch END}, the loser updates the row too. MySQL's upsert has no condition at
     * all.
     */
    private static boolean mayKeepEpoch(Write write, ClaimTable table) {
        return (write instanceof Write.Insert insert && insert.onExisting() instanceof Write.OnExisting.Assigns)
                || EpochAssignments.of(write, table).anyMatch(value -> hasKeepingBranch(value, table));
    }

    private static boolean hasKeepingBranch(Tokens value, ClaimTable table) {
        return CaseExpression.of(TermParser.withoutParentheses(value)).stream()
                .flatMap(choice -> choice.branches().stream())
                .anyMatch(branch -> (TermParser.parse(branch.value()) instanceof Term.Column column
                                && column.name().equals(table.epochColumn()))
                        || hasKeepingBranch(branch.value(), table));
    }
}
