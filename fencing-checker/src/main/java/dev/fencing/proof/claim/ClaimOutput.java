package dev.fencing.proof.claim;

import dev.fencing.sql.Tokens;
import dev.fencing.sql.syntax.Query;
import dev.fencing.table.ClaimTable;
import java.util.stream.IntStream;

/** What a claim statement returns. */
public enum ClaimOutput {
    COUNT,
    CHANGED_ROWS,
    /** Rows whose epoch it may not have raised. */
    ANY_ROWS;

    public static ClaimOutput of(Tokens statement, ClaimTable table) {
        if (!statement.is(0, "SELECT") && !statement.hasAny("RETURNING", "OUTPUT")) {
            return COUNT;
        }
        // The query after WITH sees the table as it was before the claim.
        boolean readsTable = statement.is(0, "WITH")
                && EpochQuery.of(statement, table)
                        .filter(query -> query.kind() != EpochQuery.Kind.SESSION)
                        .isPresent()
                && Query.of(statement).branches().stream()
                        .allMatch(select -> select.from().sources().size() == 1);
        return readsTable || mayKeepEpoch(statement, table) ? ANY_ROWS : CHANGED_ROWS;
    }

    /** With {@code epoch = CASE … ELSE epoch END}, the loser updates the row too, and gets its holder's epoch. */
    private static boolean mayKeepEpoch(Tokens statement, ClaimTable table) {
        return IntStream.range(1, statement.size())
                .filter(at -> statement.nameOf(statement.get(at)).equals(table.epochColumn()))
                .anyMatch(at -> {
                    int before = Math.max(0, statement.is(at - 1, ".") ? at - 3 : at - 1);
                    return (statement.is(before, "THEN") || statement.is(before, "ELSE"))
                            && statement.isAny(at + 1, "WHEN", "ELSE", "END");
                });
    }
}
