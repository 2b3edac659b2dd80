package dev.fencing.sql.syntax.clauses;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class CaseExpressionTest {

    @Test
    void nestedCaseIsTheValueOfOneBranch() {
        List<CaseExpression.Branch> branches = CaseExpression.exhaustiveBranches(
                        Sql.tokens("CASE WHEN a THEN CASE WHEN b THEN 1 ELSE 2 END ELSE IF(c, 3, 4) END"))
                .orElseThrow();

        assertThat(branches)
                .extracting(branch -> branch.value().asWritten())
                .containsExactly("CASE WHEN b THEN 1 ELSE 2 END", "IF(c, 3, 4)");
        assertThat(CaseExpression.exhaustiveBranches(branches.get(1).value()).orElseThrow())
                .hasSize(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"CASE WHEN a THEN 1 END", "CASE a WHEN 1 THEN 1 ELSE 2 END"})
    void caseWithAnOperandOrWithoutElseIsNotExhaustive(String sql) {
        assertThat(CaseExpression.of(Sql.tokens(sql))).isPresent();
        assertThat(CaseExpression.exhaustiveBranches(Sql.tokens(sql))).isEmpty();
    }

    @Test
    void sumOfTwoCasesIsNotACaseExpression() {
        assertThat(CaseExpression.of(Sql.tokens("CASE WHEN a THEN 1 END + CASE WHEN b THEN 2 END")))
                .isEmpty();
    }
}
