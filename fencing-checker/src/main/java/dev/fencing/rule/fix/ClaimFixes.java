package dev.fencing.rule.fix;

import dev.fencing.rule.Edit;
import dev.fencing.sql.Dialect;
import dev.fencing.sql.Tokens;
import dev.fencing.write.Assignment;
import dev.fencing.write.Write;
import java.util.ArrayList;
import java.util.List;

/** The changes that make a claim count, and tell the worker the epoch that it has got. */
final class ClaimFixes {

    private final EpochClauses clauses;
    private final StatementLayout layout;
    private final Dialect dialect;
    private final Tokens statement;

    /** @param statement all of the statement that the claim is a part of */
    ClaimFixes(EpochClauses clauses, Dialect dialect, Tokens statement) {
        this.statement = statement;
        this.clauses = clauses;
        this.layout = clauses.layout();
        this.dialect = dialect;
    }

    /** @param token how the statement would write a parameter that takes the epoch */
    List<List<Edit>> ways(Write.ToTable write, String token) {
        String own = clauses.column(Fixes.nameOf(write.target()));
        if (write instanceof Write.Update update) {
            String column = update.others().isEmpty() ? clauses.epochColumn() : own;
            return toldTo(counts(update.assignments(), column), column, token);
        }
        if (write instanceof Write.Insert insert) {
            // Behind ON CONFLICT, a bare name could be the incoming row's.
            return insert.onExisting() instanceof Write.OnExisting.Updates updates
                    ? toldTo(counts(updates.assignments(), own), clauses.epochColumn(), token)
                    : startsAtZero(insert);
        }
        return write instanceof Write.Merge merge ? merged(merge, own) : List.of();
    }

    private List<List<Edit>> counts(List<Assignment> assignments, String column) {
        return clauses.stores(assignments, dialect.nextEpoch(column));
    }

    private List<List<Edit>> merged(Write.Merge merge, String column) {
        List<List<Edit>> all = EpochClauses.AS_IT_IS;
        for (Write.Branch branch : merge.branches()) {
            if (branch instanceof Write.Branch.Updates updates) {
                all = EpochClauses.both(all, counts(updates.assignments(), column));
            }
        }
        return all;
    }

    /** A job that is new has not been claimed. */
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

    private List<List<Edit>> toldTo(List<List<Edit>> ways, String column, String token) {
        return EpochClauses.both(ways, List.of(told(column, token)));
    }

    /** Puts the epoch among the columns that the statement gives back, if it gives any. */
    private List<Edit> told(String column, String token) {
        for (String list : List.of("RETURNING", "OUTPUT")) {
            List<Integer> places = layout.places(list);
            if (!places.isEmpty()) {
                String given = list.equals("OUTPUT") ? "inserted." + clauses.epochColumn() : column;
                return listed(layout, places.get(0) + 1, given, token);
            }
        }
        // H2: SELECT id FROM FINAL TABLE (UPDATE …)
        int update = StatementLayout.of(statement).indexAt(layout.tokens().start());
        boolean read = statement.text() == layout.tokens().text()
                && statement.is(0, "SELECT")
                && statement.is(update - 2, "TABLE")
                && statement.is(update - 3, "FINAL");
        return read ? listed(StatementLayout.of(statement), 1, clauses.epochColumn(), token) : List.of();
    }

    /** @param first where the list begins */
    private List<Edit> listed(StatementLayout whole, int first, String given, String token) {
        Tokens tokens = whole.tokens();
        int end = first;
        boolean gives = false;
        while (end < tokens.size() && !whole.isAny(end, "INTO", "FROM", "WHERE", ";")) {
            boolean star = tokens.is(end, "*") && (tokens.is(end - 1, ".") || end == first);
            gives |= star || whole.isNamed(end, clauses.epochColumn());
            end = whole.next(end);
        }
        if (gives || end == first) {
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
                // A variable or table that could take the epoch has to be made first.
                return List.of();
            }
            edits.add(Edits.insert(tokens.get(last).end(), ", " + token));
        }
        return edits;
    }
}
