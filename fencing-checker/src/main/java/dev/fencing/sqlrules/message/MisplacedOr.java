package dev.fencing.sqlrules.message;

import dev.fencing.sql.Token;
import dev.fencing.sql.TokenKind;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.syntax.clauses.BooleanExpression;
import dev.fencing.sql.tables.Wording;
import dev.fencing.sql.writes.Condition;
import dev.fencing.sql.writes.Write;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Recognises a condition such as {@code id = ? OR epoch < ?}, in which the epoch selects rows instead of restricting
 * them. Appending a comparison would satisfy the proof, but leave a statement that changes every older row.
 */
public record MisplacedOr(String epochColumn) {
    public boolean isIn(Write write) {
        return Condition.partsOf(write).stream()
                .flatMap(part -> nodes(BooleanExpression.of(part, true)))
                .anyMatch(node -> node instanceof BooleanExpression.Or or
                        && otherTests(or).findAny().isPresent()
                        && or.parts().stream().anyMatch(this::selectsByEpoch));
    }

    /** Whether the whole condition of a write is an OR, so that no key applies to all of its branches. */
    public static boolean isOutermostIn(Write write) {
        return Condition.partsOf(write).stream()
                .anyMatch(part -> BooleanExpression.of(part, false) instanceof BooleanExpression.Or);
    }

    /** Returns the fix in words, in which the epoch is compared by {@code operator}. */
    public Advice fix(String operator, Wording wording) {
        return Advice.of(
                        "Take the comparison out of its OR, which lets it select other rows: WHERE (<the rows to change>) AND "
                                + wording.column(epochColumn) + " " + wording.escaped(operator) + " ")
                .appendEpoch();
    }

    /**
     * A branch that also binds another column only lacks brackets, as in {@code id = ? OR parent = ? AND epoch < ?}.
     */
    private boolean selectsByEpoch(BooleanExpression branch) {
        return tests(branch).anyMatch(this::hasEpoch)
                && otherTests(branch).flatMap(List::stream).noneMatch(token -> token.kind() == TokenKind.PARAMETER);
    }

    private Stream<List<Token>> otherTests(BooleanExpression condition) {
        return tests(condition).filter(test -> !hasEpoch(test) && hasColumn(test));
    }

    private boolean hasEpoch(List<Token> test) {
        return test.stream().anyMatch(token -> token.isName() && token.value().equalsIgnoreCase(epochColumn));
    }

    /**
     * A test of parameters alone, such as {@code CAST(? AS bigint) IS NULL}, bypasses the fence and selects no rows.
     */
    private static boolean hasColumn(List<Token> test) {
        return IntStream.range(0, test.size())
                .anyMatch(i -> test.get(i).isName()
                        && !isAt(test, i, "TRUE", "FALSE", "NULL", "IS", "NOT", "AS")
                        && !isAt(test, i - 1, "AS", "::")
                        && !isAt(test, i + 1, "("));
    }

    private static boolean isAt(List<Token> test, int index, String... words) {
        return index >= 0
                && index < test.size()
                && Stream.of(words).anyMatch(test.get(index).value()::equalsIgnoreCase);
    }

    private static Stream<List<Token>> tests(BooleanExpression condition) {
        return nodes(condition)
                .map(node ->
                        operands(node).flatMap(each -> each.list().stream()).toList());
    }

    private static Stream<BooleanExpression> nodes(BooleanExpression root) {
        List<BooleanExpression> all = new ArrayList<>(List.of(root));
        for (int i = 0; i < all.size(); i++) {
            BooleanExpression node = all.get(i);
            if (node instanceof BooleanExpression.And and) {
                all.addAll(and.parts());
            } else if (node instanceof BooleanExpression.Or or) {
                all.addAll(or.parts());
            } else if (node instanceof BooleanExpression.Not not) {
                all.add(not.part());
            } else if (node instanceof BooleanExpression.Is is) {
                all.add(is.part());
            }
        }
        return all.stream();
    }

    private static Stream<Tokens> operands(BooleanExpression node) {
        if (node instanceof BooleanExpression.Comparison test) {
            return Stream.of(test.left(), test.right());
        } else if (node instanceof BooleanExpression.Distinction test) {
            return Stream.of(test.left(), test.right());
        } else if (node instanceof BooleanExpression.Between test) {
            return Stream.of(test.operand(), test.low(), test.high());
        } else if (node instanceof BooleanExpression.NullTest test) {
            return Stream.of(test.operand());
        }
        return node instanceof BooleanExpression.Opaque test ? Stream.of(test.tokens()) : Stream.empty();
    }
}
