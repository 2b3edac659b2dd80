package dev.fencing.sql.proof.fence;

import dev.fencing.sql.Token;
import dev.fencing.sql.TokenKind;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.proof.Term;
import dev.fencing.sql.proof.TermParser;
import dev.fencing.sql.syntax.clauses.BooleanExpression;
import dev.fencing.sql.tables.ClaimTable;
import dev.fencing.sql.tables.Declarations;
import dev.fencing.sql.writes.Condition;
import dev.fencing.sql.writes.Target;
import dev.fencing.sql.writes.Write;
import java.util.List;
import java.util.Optional;

/**
 * Which rows of a claim table a statement writes.
 *
 * @param key the parameter that each key column must equal; none unless all have one
 * @param sharesEpoch whether several rows may get the same value from it
 */
public record JobRowWrite(ClaimTable table, List<Token> key, Rows rows, boolean sharesEpoch) {

    /** How many rows a statement writes if it does not fail. */
    public enum Rows {
        ONE,
        AT_MOST_ONE,
        ANY
    }

    public static Optional<JobRowWrite> of(Write write, Declarations declarations) {
        return write instanceof Write.ToTable toTable
                ? Target.tableOf(write).flatMap(declarations::claim).map(table -> of(toTable, table))
                : Optional.empty();
    }

    private static JobRowWrite of(Write.ToTable write, ClaimTable table) {
        List<Tokens> where = Condition.partsOf(write);
        List<Token> key = JobRowCheck.key(
                table, write.target().alias().orElse(table.name().name()), where);
        boolean isOneRow = !key.isEmpty()
                || (write instanceof Write.Insert insert
                        && !(insert.source() instanceof Write.Source.Query)
                        && InsertProof.rows(insert.source())
                                .filter(rows -> rows.size() == 1)
                                .isPresent())
                || table.keyColumns().stream()
                        .allMatch(column -> where.stream().anyMatch(part -> equalsSubquery(part, column)));
        boolean bindsEpoch = !(write instanceof Write.Delete)
                && (!(write instanceof Write.Update update)
                        || update.assignments().stream()
                                .anyMatch(each -> each.column().equals(table.epochColumn())
                                        && each.value().has(TokenKind.PARAMETER)));
        return new JobRowWrite(table, key, rows(write, isOneRow), bindsEpoch && !isOneRow);
    }

    private static Rows rows(Write write, boolean isOneRow) {
        if (!isOneRow) {
            return Rows.ANY;
        }
        return write instanceof Write.Insert insert && insert.onExisting() instanceof Write.OnExisting.Fails
                ? Rows.ONE
                : Rows.AT_MOST_ONE;
    }

    /** The database refuses {@code id = (SELECT …)} if the query has several rows. */
    private static boolean equalsSubquery(Tokens condition, String column) {
        return BooleanExpression.conjuncts(condition).stream()
                .anyMatch(part -> BooleanExpression.of(part, true) instanceof BooleanExpression.Comparison test
                        && test.operator() == BooleanExpression.Operator.EQUAL
                        && TermParser.parse(test.left()) instanceof Term.Column left
                        && left.name().equals(column)
                        && test.right().is(0, "(")
                        && test.right().is(1, "SELECT"));
    }
}
