package dev.fencing.sql.proof.claim;

import dev.fencing.sql.Tokens;
import dev.fencing.sql.proof.Term;
import dev.fencing.sql.proof.TermParser;
import dev.fencing.sql.syntax.clauses.BooleanExpression;
import dev.fencing.sql.syntax.clauses.Select;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A query that a stored routine runs before a write, such as {@code SELECT id INTO v_id FROM jobs … FOR UPDATE}. Both
 * run in one transaction, so any lock that the query takes is still held during the write.
 */
public final class RoutineLock {

    private final Tokens query;
    private final Select select;
    private final List<String> variables;
    private final List<Tokens> passed = new ArrayList<>();
    private final List<Tokens> failed = new ArrayList<>();
    private boolean found;

    /**
     * @param variables the variables that receive the result columns, in order; the name is replaced by a space if the
     *     variable may hold something else, for example because the routine also assigns it elsewhere
     */
    RoutineLock(Tokens query, Select select, List<String> variables) {
        this.query = query;
        this.select = select;
        this.variables = List.copyOf(variables);
    }

    Tokens query() {
        return query;
    }

    Select select() {
        return select;
    }

    /** Whether the write is reached only if the query returned a row. */
    boolean found() {
        return found;
    }

    /**
     * Returns the conditions of the IF statements between the query and the write that must be true for the write to
     * run.
     */
    List<Tokens> passed() {
        return passed;
    }

    /**
     * Returns the conditions that must be false or NULL for the write to run, such as {@code c} in an earlier {@code IF
     * c THEN RETURN; END IF}.
     */
    List<Tokens> failed() {
        return failed;
    }

    /**
     * If the term is a variable that this query assigns ({@code v_id}) or a field of such a variable
     * ({@code v_job.id}), returns the 1-based position or the name of the result column that it holds.
     */
    Optional<String> column(Term term) {
        if (term instanceof Term.Column field && !field.qualifiers().isEmpty()) {
            return field.qualifiers().equals(variables) ? Optional.of(field.name()) : Optional.empty();
        }
        int index = term instanceof Term.Column variable
                ? variables.indexOf(variable.name())
                : term instanceof Term.Parameter variable
                        ? variables.indexOf("@" + variable.token().lowerCase())
                        : -1;
        return index < 0 ? Optional.empty() : Optional.of(String.valueOf(index + 1));
    }

    /**
     * Records the conditions of the IF statements between the query and the write. If there is other control flow, such
     * as an ELSE branch, no condition is recorded.
     *
     * @param strict whether the query fails if it finds no row, as {@code SELECT … INTO STRICT} does
     */
    void parseTests(Tokens between, boolean strict) {
        found = strict;
        int i = 0;
        while (i < between.size()) {
            int then = between.find(i, "THEN");
            int end = between.find(i, ";");
            if (between.is(i, "IF") && then < end) {
                Tokens test = between.part(i + 1, then);
                boolean exits = exits(between, then + 1) && between.is(end + 1, "END") && between.is(end + 2, "IF");
                (exits ? failed : passed).add(test);
                found |= (i == 0 && Equality.key(test).equals(exits ? List.of("not", "found") : List.of("found")))
                        || (!exits && needsRow(BooleanExpression.of(test, true)));
                i = exits ? end + 4 : then + 1;
            } else if (between.find(i, "END", "ELSE", "ELSIF", "ELSEIF", "WHEN") < end) {
                found = false;
                passed.clear();
                failed.clear();
                return;
            } else {
                i = end + 1;
            }
        }
    }

    /**
     * Whether the IF condition can be true only if the query found a row. If the query finds none, its variables are
     * NULL, so a test such as {@code v_id > 0} or {@code v_id IS NOT NULL} is not true.
     */
    private boolean needsRow(BooleanExpression test) {
        if (test instanceof BooleanExpression.And and) {
            return and.parts().stream().anyMatch(this::needsRow);
        }
        if (test instanceof BooleanExpression.Or or) {
            return or.parts().stream().allMatch(this::needsRow);
        }
        Stream<Tokens> operands = test instanceof BooleanExpression.Comparison comparison
                ? Stream.of(comparison.left(), comparison.right())
                : test instanceof BooleanExpression.NullTest isNull && isNull.negated()
                        ? Stream.of(isNull.operand())
                        : Stream.empty();
        return operands.anyMatch(operand -> column(TermParser.parse(operand)).isPresent());
    }

    private static boolean exits(Tokens code, int at) {
        return (code.is(at, "RETURN") && !code.is(at + 1, "NEXT") && !code.is(at + 1, "QUERY"))
                || (code.is(at, "RAISE") && code.is(at + 1, "EXCEPTION"));
    }
}
