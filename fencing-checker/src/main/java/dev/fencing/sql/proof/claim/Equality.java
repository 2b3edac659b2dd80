package dev.fencing.sql.proof.claim;

import dev.fencing.sql.Tokens;
import dev.fencing.sql.proof.Scope;
import dev.fencing.sql.proof.Term;
import dev.fencing.sql.proof.TermParser;
import dev.fencing.sql.syntax.clauses.BooleanExpression;
import dev.fencing.sql.syntax.clauses.BooleanExpression.Operator;
import dev.fencing.sql.tables.ClaimTable;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A test {@code column = value} that every selected row passes, such as {@code id = :id} in {@code WHERE id = :id AND
 * attempts < 3}.
 */
record Equality(String column, Tokens value) {

    static List<Equality> in(List<Tokens> condition, Scope scope) {
        return condition.stream()
                .flatMap(part -> in(scope.condition(part), scope))
                .toList();
    }

    private static Stream<Equality> in(BooleanExpression expression, Scope scope) {
        if (expression instanceof BooleanExpression.And and) {
            return and.parts().stream().flatMap(part -> in(part, scope));
        }
        return expression instanceof BooleanExpression.Comparison each && each.operator() == Operator.EQUAL
                ? Stream.concat(of(each.left(), each.right(), scope), of(each.right(), each.left(), scope))
                : Stream.empty();
    }

    private static Stream<Equality> of(Tokens column, Tokens value, Scope scope) {
        return column(TermParser.parse(column), scope).map(name -> new Equality(name, value)).stream();
    }

    /** Returns the column name if the term is a column of the scope's target table, and empty for any other term. */
    static Optional<String> column(Term term, Scope scope) {
        return term instanceof Term.Column column && scope.isTarget(column.qualifiers())
                ? Optional.of(column.name())
                : Optional.empty();
    }

    /**
     * Returns a key for comparing expressions: two expressions that consist of the same tokens have equal keys. The
     * exception is {@code ?}, since each occurrence may be bound to a different value.
     */
    static List<String> key(Tokens value) {
        return TermParser.withoutParentheses(value).list().stream()
                .map(token -> switch (token.kind()) {
                    case HOLE -> "hole at " + token.start();
                    case STRING -> "'" + token.value();
                    case PARAMETER -> ":" + value.nameOf(token);
                    case WORD, QUOTED_NAME, NUMBER, SYMBOL, UNTERMINATED -> value.nameOf(token);
                })
                .toList();
    }

    /**
     * Whether the condition is only a series of {@code column = value} comparisons joined by AND, and {@code test}
     * accepts each of them.
     */
    static boolean consistsOf(List<Tokens> condition, Scope scope, Predicate<Equality> test) {
        return condition.stream().allMatch(part -> consistsOf(scope.condition(part), scope, test));
    }

    private static boolean consistsOf(BooleanExpression expression, Scope scope, Predicate<Equality> test) {
        return expression instanceof BooleanExpression.And and
                ? and.parts().stream().allMatch(part -> consistsOf(part, scope, test))
                : in(expression, scope).anyMatch(test);
    }

    /**
     * Whether both equalities require the same column to have the same value. If they come from different SQL texts,
     * the value must be a literal, because {@code :id} may be bound differently in each text.
     */
    boolean isSameAs(Equality other) {
        return column.equals(other.column)
                && key(value).equals(key(other.value))
                && (value.text() == other.value.text()
                        || StatusValue.literal(value).isPresent());
    }

    Equality inlined(ClaimSetting setting, ClaimTable table) {
        return new Equality(column, setting.inlined(value, table));
    }
}
