package dev.fencing.sqlrules.survey;

import dev.fencing.finding.SurveyedJob.Form;
import dev.fencing.sql.Token;
import dev.fencing.sql.TokenKind;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.syntax.clauses.BooleanExpression;
import dev.fencing.sql.tables.TableName;
import dev.fencing.sql.writes.Assignment;
import dev.fencing.sql.writes.Condition;
import dev.fencing.sql.writes.Target;
import dev.fencing.sql.writes.Write;
import dev.fencing.sqlrules.parse.ParsedSql;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Tells the survey the form of a write from its SQL. A key is any column that a statement compares with a given value
 * and does not assign, because such a test still holds after another run has written the row.
 */
public final class SqlForms {
    private SqlForms() {}

    /** Returns the riskiest form in which some SQL writes a table. */
    public static Form of(ParsedSql sql, TableName table) {
        List<Write> all = sql.writes();
        // An entity query names no table, and a cascade begins at another one.
        List<Write> own = all.stream()
                .filter(each ->
                        Target.tableOf(each).filter(name -> name.matches(table)).isPresent())
                .toList();
        return riskiest((own.isEmpty() ? all : own).stream().map(SqlForms::of));
    }

    public static Form riskiest(Stream<Form> forms) {
        return forms.min(Comparator.naturalOrder()).orElse(Form.UNKNOWN);
    }

    private static Form of(Write write) {
        if (write instanceof Write.Update update) {
            return of(update.condition(), update.assignments(), byKey(update.assignments()));
        } else if (write instanceof Write.Delete delete) {
            return of(delete.condition(), List.of(), Form.DELETES_BY_KEY);
        } else if (write instanceof Write.Insert insert) {
            return insert.onExisting() instanceof Write.OnExisting.Updates updates
                    ? ofUpsert(updates.condition(), updates.assignments())
                    : insert.onExisting() instanceof Write.OnExisting.Assigns assigns
                            ? byKey(assigns.assignments())
                            : Form.INSERTS;
        } else if (write instanceof Write.Merge merge) {
            return riskiest(merge.branches().stream()
                    .map(branch -> branch instanceof Write.Branch.Updates updates
                            ? ofUpsert(updates.condition(), updates.assignments())
                            : branch instanceof Write.Branch.Inserts ? Form.INSERTS : Form.DELETES_BY_KEY));
        }
        return write.at().is(0, "TRUNCATE") ? Form.UNCONDITIONAL : Form.UNKNOWN;
    }

    private static Form ofUpsert(Condition condition, List<Assignment> assignments) {
        return condition.parts().isEmpty() ? byKey(assignments) : of(condition, assignments, byKey(assignments));
    }

    /** A late run cannot set back what the database computes from the current row and its own clock. */
    private static Form byKey(List<Assignment> assignments) {
        return assignments.stream().anyMatch(SqlForms::adds)
                        && assignments.stream()
                                .allMatch(each -> adds(each)
                                        || (each.value().isAny(0, SqlColumns.CLOCKS) && !isGiven(each.value())))
                ? Form.ADDS
                : Form.BY_KEY;
    }

    /** Recognises {@code n = n + step}, also inside MySQL's {@code LAST_INSERT_ID}. */
    private static boolean adds(Assignment assignment) {
        Tokens value = assignment.value();
        int at = value.is(0, "LAST_INSERT_ID") ? 2 : 0;
        at += value.is(at + 1, ".") && !value.is(at, "EXCLUDED") ? 2 : 0;
        return assignment.added().isPresent()
                || (value.is(at + 1, "+")
                        && value.get(at).isName()
                        && value.nameOf(value.get(at)).equals(assignment.column()));
    }

    private static Form of(Condition condition, List<Assignment> assignments, Form byKey) {
        List<BooleanExpression> parts = condition.parts().stream()
                .map(part -> BooleanExpression.of(part, false))
                .toList();
        if (parts.isEmpty()) {
            return Form.UNCONDITIONAL;
        }
        // In SET position = ? WHERE name = 'import', only a constant can be the key.
        boolean constantIsKey = condition.parts().stream().noneMatch(SqlForms::isGiven)
                && assignments.stream().anyMatch(each -> isGiven(each.value()));
        if (parts.stream().anyMatch(part -> testsState(part, assignments, constantIsKey))) {
            return Form.CONDITIONAL;
        }
        return condition.parts().stream().anyMatch(part -> part.has(TokenKind.HOLE) && !part.hasAny("IN"))
                ? Form.UNKNOWN
                : byKey;
    }

    private static boolean testsState(BooleanExpression test, List<Assignment> assignments, boolean constantIsKey) {
        if (test instanceof BooleanExpression.And and) {
            return and.parts().stream().anyMatch(part -> testsState(part, assignments, constantIsKey));
        } else if (test instanceof BooleanExpression.Or or) {
            return or.parts().stream().allMatch(part -> testsState(part, assignments, constantIsKey));
        } else if (test instanceof BooleanExpression.Comparison is
                && is.operator() == BooleanExpression.Operator.EQUAL) {
            return Stream.of(is.left(), is.right()).anyMatch(side -> readsState(side, assignments))
                    || !(isGiven(is.left())
                            || isGiven(is.right())
                            || !(hasName(is.left()) || hasName(is.right()))
                            || (constantIsKey && !(hasName(is.left()) && hasName(is.right()))));
        } else if (test instanceof BooleanExpression.Opaque other) {
            Tokens all = other.tokens();
            return readsState(all, assignments) || (hasName(all) && !isGiven(all));
        }
        return true;
    }

    private static boolean readsState(Tokens part, List<Assignment> assignments) {
        return part.hasAny("SELECT")
                || part.list().stream()
                        .filter(Token::isName)
                        .anyMatch(name -> assignments.stream()
                                .anyMatch(each -> each.column().equalsIgnoreCase(name.value())));
    }

    private static boolean isGiven(Tokens value) {
        return value.has(TokenKind.PARAMETER) || value.has(TokenKind.HOLE);
    }

    private static boolean hasName(Tokens part) {
        return part.list().stream().anyMatch(Token::isName);
    }
}
