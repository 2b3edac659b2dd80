package dev.fencing.sql.proof.fence;

import dev.fencing.sql.SqlText;
import dev.fencing.sql.Token;
import dev.fencing.sql.TokenKind;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.proof.Term;
import dev.fencing.sql.proof.TermParser;
import dev.fencing.sql.syntax.clauses.Select;
import dev.fencing.sql.syntax.clauses.TokenCursor;
import dev.fencing.sql.tables.FencedTable;
import dev.fencing.sql.writes.Assignment;
import dev.fencing.sql.writes.Write;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Proves that a write does not change the epoch or sequence number of existing rows, and that both are 0 or the
 * column's default in any row that it inserts.
 */
public final class KeptEpoch {

    private final Write.ToTable write;
    private final Set<String> columns = new HashSet<>();

    private KeptEpoch(Write.ToTable write, FencedTable table) {
        this.write = write;
        columns.add(table.epochColumn());
        table.sequenceColumn().ifPresent(columns::add);
    }

    public static boolean holds(Write.ToTable write, FencedTable table) {
        return new KeptEpoch(write, table).holds();
    }

    private boolean holds() {
        if (write instanceof Write.Update update) {
            int end = TokenCursor.of(write.at()).find(0, write.at().size(), "WHERE");
            return isKnown(write.at().part(0, end)) && keeps(update.assignments());
        }
        if (write instanceof Write.Insert insert) {
            return isKnown(write.at())
                    && keeps(insert.onExisting())
                    && startsAtZero(
                            insert.columns(),
                            InsertProof.rows(insert.source()).orElse(List.of()).stream()
                                    .map(Select::values)
                                    .toList());
        }
        if (write instanceof Write.Merge merge) {
            return isKnown(write.at()) && merge.branches().stream().allMatch(this::keeps);
        }
        return write instanceof Write.Delete;
    }

    /**
     * Whether the SQL is known well enough to tell which columns it writes. Text added at run time, such as
     * {@code ${x}}, might name the epoch column, so it is allowed only as a value ({@code a = ${x}}) or a qualifier
     * ({@code ${x}.results}).
     */
    private static boolean isKnown(Tokens tokens) {
        for (int i = 0; i < tokens.size(); i++) {
            Token token = tokens.get(i);
            boolean inserted =
                    token.kind() == TokenKind.HOLE || tokens.text().text().startsWith("${", token.start());
            if (inserted && !tokens.is(i - 1, "=") && !tokens.is(i + 1, ".")) {
                return false;
            }
        }
        return true;
    }

    private boolean keeps(Write.OnExisting onExisting) {
        return !(onExisting instanceof Write.OnExisting.Upsert upsert) || keeps(upsert.assignments());
    }

    private boolean keeps(Write.Branch branch) {
        if (branch instanceof Write.Branch.Updates updates) {
            return keeps(updates.assignments());
        }
        return !(branch instanceof Write.Branch.Inserts inserts)
                || startsAtZero(inserts.columns(), List.of(inserts.values()));
    }

    private boolean keeps(List<Assignment> assignments) {
        return !assignments.isEmpty()
                && assignments.stream()
                        .map(Assignment::column)
                        .allMatch(name -> isKnown(name) && !columns.contains(name));
    }

    /**
     * Whether the SET list is fully known, so that SQL text added at run time, for example by string concatenation,
     * cannot add another assignment to it.
     */
    static boolean areKnown(List<Assignment> assignments) {
        return !assignments.isEmpty()
                && assignments.stream()
                        .allMatch(
                                each -> isKnown(each.column()) && (each.value().size() == 1 || isKnown(each.value())));
    }

    private static boolean isKnown(String column) {
        return !column.isEmpty() && column.indexOf(SqlText.HOLE) < 0;
    }

    private boolean startsAtZero(Optional<List<String>> inserted, List<List<Tokens>> rows) {
        if (inserted.isEmpty() || !inserted.get().stream().allMatch(KeptEpoch::isKnown)) {
            return false;
        }
        List<String> names = inserted.get();
        return columns.stream()
                .map(names::indexOf)
                .filter(index -> index >= 0)
                .allMatch(index -> !rows.isEmpty()
                        && rows.stream().allMatch(row -> row.size() == names.size() && isZero(row.get(index))));
    }

    private static boolean isZero(Tokens value) {
        Term term = TermParser.parse(value);
        return StoredEpoch.isZero(term) || term instanceof Term.Default;
    }
}
