package dev.fencing.sql.syntax.clauses;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class BooleanExpressionTest {

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            a < 1 OR b = 2 AND NOT c IS NULL     ; Or(Comparison, And(Comparison, Not(NullTest)))
            ((a < 1 OR b)) AND c BETWEEN 1 AND 2 ; And(Or(Comparison, Opaque), Between)
            CASE WHEN a OR b THEN 1 END = 1      ; Comparison
            a IS NOT DISTINCT FROM b             ; Distinction
            a < 1 || b < 2                       ; Or(Comparison, Comparison)
            a < b IS NOT FALSE                   ; Opaque
            a < b ISNULL                         ; Opaque
            a < ISNULL(b, 0)                     ; Comparison
            a BETWEEN 1 AND 2 IS NULL            ; Opaque
            a IS NOT DISTINCT FROM b IS FALSE    ; Opaque
            a < 1 XOR b                          ; Opaque
            (a < 1 AND b                         ; Opaque
            (SELECT a OR b)                      ; Opaque
            """)
    void followsThePrecedenceOfSql(String condition, String expected) {
        assertThat(shape(BooleanExpression.of(Sql.tokens(condition), true))).isEqualTo(expected);
    }

    @Test
    void splitsAConditionAtItsOutermostAnds() {
        assertThat(Sql.written(BooleanExpression.conjuncts(Sql.tokens("a BETWEEN 1 AND 2 AND (b OR c) AND d"))))
                .containsExactly("a BETWEEN 1 AND 2", "(b OR c)", "d");
        assertThat(BooleanExpression.conjuncts(Sql.tokens("a AND b OR c"))).hasSize(1);
        assertThat(Sql.written(BooleanExpression.conjuncts(
                        Sql.tokens("((a AND b) AND (c AND d OR e)) AND NOT (f AND g) AND (SELECT h AND i)"))))
                .containsExactly("a", "b", "(c AND d OR e)", "NOT (f AND g)", "(SELECT h AND i)");
    }

    private static String shape(BooleanExpression expression) {
        List<BooleanExpression> parts = List.of();
        if (expression instanceof BooleanExpression.And and) {
            parts = and.parts();
        } else if (expression instanceof BooleanExpression.Or or) {
            parts = or.parts();
        } else if (expression instanceof BooleanExpression.Not not) {
            parts = List.of(not.part());
        }
        String name = expression.getClass().getSimpleName();
        return parts.isEmpty()
                ? name
                : parts.stream().map(BooleanExpressionTest::shape).collect(Collectors.joining(", ", name + "(", ")"));
    }
}
