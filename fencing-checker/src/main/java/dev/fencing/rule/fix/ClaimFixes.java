package dev.fencing.rule.fix;

import dev.fencing.rule.Edit;
import dev.fencing.sql.Dialect;
import dev.fencing.sql.Tokens;
import dev.fencing.write.Assignment;
import dev.fencing.write.Write;
import java.util.ArrayList;
import java.util.List;

/** Generates candidate fixes that make a claim increment the epoch and return the new epoch to the worker. */
final class ClaimFixes {

    private final EpochClauses clauses;
    private final StatementLayout layout;
    private final Dialect dialect;
    private final Tokens statement;

    /** @param statement the whole statement that contains the claim, including any WITH clause or enclosing SELECT */
    ClaimFixes(EpochClauses clauses, Dialect dialect, Tokens statement) {
        this.statement = statement;
        this.clauses = clauses;
        this.layout = clauses.layout();
        this.dialect = dialect;
    }

    /**
     * Returns the candidate fixes for a claim. Each candidate is a list of edits.
     *
     * @param token the spelling of a parameter that can receive the new epoch in {@code RETURNING … INTO}, such as
     *     {@code ?}
     */
    List<List<Edit>> ways(Write.ToTable write, String token) {
        String own = clauses.column(Fixes.nameOf(write.target()));
        if (write instanceof Write.Update update) {
            String column = update.others().isEmpty() ? clauses.epochColumn() : own;
            return withReturnedEpoch(increments(update.assignments(), column), column, token);
        }
        if (write instanceof Write.Insert insert) {
            // In ON CONFLICT DO UPDATE, qualify the epoch column: a bare name could also mean the row being inserted.
            return insert.onExisting() instanceof Write.OnExisting.Updates updates
                    ? withReturnedEpoch(increments(updates.assignments(), own), clauses.epochColumn(), token)
                    : startsAtZero(insert);
        }
        return write instanceof Write.Merge merge ? merged(merge, own) : List.of();
    }

    private List<List<Edit>> increments(List<Assignment> assignments, String column) {
        return clauses.stores(assignments, dialect.nextEpoch(column));
    }

    private List<List<Edit>> merged(Write.Merge merge, String column) {
        List<List<Edit>> all = EpochClauses.AS_IT_IS;
        for (Write.Branch branch : merge.branches()) {
            if (branch instanceof Write.Branch.Updates updates) {
                all = EpochClauses.both(all, increments(updates.assignments(), column));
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
            edits.add(Edits.replace(row.get(epoch), "0"));
        }
        return List.of(edits);
    }

    private List<List<Edit>> withReturnedEpoch(List<List<Edit>> ways, String column, String token) {
        return EpochClauses.both(ways, List.of(returnEpoch(column, token)));
    }

    /** Adds the epoch column to the statement's RETURNING, OUTPUT or enclosing SELECT list, if it has one. */
    private List<Edit> returnEpoch(String column, String token) {
        for (String list : List.of("RETURNING", "OUTPUT")) {
            List<Integer> places = layout.places(list);
            if (!places.isEmpty()) {
                String given = list.equals("OUTPUT") ? "inserted." + clauses.epochColumn() : column;
                return addToColumnList(layout, places.get(0) + 1, given, token);
            }
        }
        // H2 returns the updated rows through an enclosing query: SELECT id FROM FINAL TABLE (UPDATE …)
        int update = StatementLayout.of(statement).indexAt(layout.tokens().start());
        boolean read = statement.text() == layout.tokens().text()
                && statement.is(0, "SELECT")
                && statement.is(update - 2, "TABLE")
                && statement.is(update - 3, "FINAL");
        return read ? addToColumnList(StatementLayout.of(statement), 1, clauses.epochColumn(), token) : List.of();
    }

    /**
     * Appends {@code given} to a list of returned columns, unless the list already includes the epoch.
     *
     * @param first the index of the list's first token
     */
    private List<Edit> addToColumnList(StatementLayout whole, int first, String given, String token) {
        Tokens tokens = whole.tokens();
        int end = first;
        boolean returnsEpoch = false;
        while (end < tokens.size() && !whole.isAny(end, "INTO", "FROM", "WHERE", ";")) {
            boolean star = tokens.is(end, "*") && (tokens.is(end - 1, ".") || end == first);
            returnsEpoch |= star || whole.isNamed(end, clauses.epochColumn());
            end = whole.next(end);
        }
        if (returnsEpoch || end == first) {
            return List.of();
        }
        List<Edit> edits = new ArrayList<>();
        edits.add(Edits.insert(tokens.get(end - 1).end(), ", " + given));
        if (tokens.is(end, "INTO")) {
            int last = end + 1;
            while (tokens.is(last + 1, ",")) {
                last += 2;
            }
            if (!whole.isParameter(last) || dialect.atNamesAreVariables()) {
                // The INTO target is a variable or table. The user would first have to declare one for the epoch, so
                // suggest no edit.
                return List.of();
            }
            edits.add(Edits.insert(tokens.get(last).end(), ", " + token));
        }
        return edits;
    }
}
