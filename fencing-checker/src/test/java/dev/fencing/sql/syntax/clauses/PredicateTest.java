package dev.fencing.sql.syntax.clauses;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class PredicateTest {

    @Test
    void inTestHasAnOperandAndAList() {
        InPredicate in =
                InPredicate.of(Sql.tokens("(a, b) NOT IN ((1, 2), (3, 4))")).orElseThrow();

        assertThat(in.operand()).hasToString("(a, b)");
        assertThat(in.negated()).isTrue();
        assertThat(Sql.written(in.values().orElseThrow())).containsExactly("(1, 2)", "(3, 4)");
    }

    @Test
    void inTestWithASubqueryHasNoListedValues() {
        assertThat(InPredicate.of(Sql.tokens("a IN (SELECT b, c)"))
                        .orElseThrow()
                        .values())
                .isEmpty();
    }

    @Test
    void truthTestMayBeNegated() {
        TruthPredicate test =
                TruthPredicate.of(Sql.tokens("j.locked IS NOT FALSE")).orElseThrow();

        assertThat(test.operand()).hasToString("j.locked");
        assertThat(test.truth()).isFalse();
        assertThat(test.negated()).isTrue();
    }

    @Test
    void existsTestHasASubquery() {
        assertThat(Query.inExists(Sql.tokens("EXISTS (SELECT 1 FROM t)"))
                        .orElseThrow()
                        .first()
                        .from()
                        .tokens())
                .hasToString("t");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "a IN b", "a IN (1", "a IN (1) IS TRUE", "a IS UNKNOWN", "EXISTS (SELECT 1) XOR (b)"})
    void otherLeavesAreNotRecognised(String leaf) {
        assertThat(InPredicate.of(Sql.tokens(leaf))).isEmpty();
        assertThat(TruthPredicate.of(Sql.tokens(leaf))).isEmpty();
        assertThat(Query.inExists(Sql.tokens(leaf))).isEmpty();
    }
}
