package dev.fencing.sql.syntax.procedural;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fencing.sql.SqlText;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.syntax.dialect.DialectNames;
import dev.fencing.sql.syntax.lex.Lexer;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class RoutineVariablesTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "p_epoch",
                "((p_epoch))",
                "p_epoch::numeric(20, 0)",
                "p_epoch::text::pg_catalog.int8",
                "(p_epoch::jsonb ->> 'epoch')::bigint",
                "CAST(p_epoch AS bigint)",
                "p_epoch[i]",
                "NULLIF(current_setting('fencing.epoch', true), '')::bigint"
            })
    void copyOfAParameterMayHoldTheEpoch(String value) {
        assertThat(assigning(value).epochs()).contains("v");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "p_epoch + 1",
                "p_epoch::bigint + 1",
                "(p_epoch::bigint) + (1)",
                "CAST(p_epoch AS bigint) + 1",
                "NULLIF(p_epoch, 0) + (1)",
                "current_setting('fencing.epoch')::bigint + 1",
                "current_setting('fencing.epoch') || '0'"
            })
    void valueComputedFromAParameterIsNotTheEpoch(String value) {
        assertThat(assigning(value).others()).contains("v");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "TOP 1", "TOP (1)", "TOP (@n + 1)", "TOP 1 PERCENT", "TOP 1 WITH TIES", "DISTINCT"})
    void selectAssignsAVariableAfterAnyModifier(String modifiers) {
        Tokens body = tokens("SELECT " + modifiers + " @epoch = lease_epoch FROM jobs", "sqlserver");

        assertThat(RoutineVariables.in(body, Set.of("@epoch")).overwritten()).containsExactly("@epoch");
    }

    @Test
    void declarationMayHaveACommaInItsType() {
        Tokens batch = tokens("DECLARE @a numeric(20, 0) = @epoch, @b int, @c int = 1", "sqlserver");

        assertThat(RoutineVariables.inBatch(batch).epochs()).containsExactly("@a");
    }

    @Test
    void caseExpressionIsNotABranch() {
        Tokens batch = tokens(
                "SET @s = 'a'; SET @n = CASE WHEN t.end = 1 THEN 1 ELSE 2 END; SET @s = 'b'; SELECT @s", "mysql");

        assertThat(RoutineVariables.valuesInBatch(batch).reaching("@s", batch.end(), (limit, skipped) -> {}))
                .extracting(
                        text -> text.parts().get(0).expression().orElseThrow().asWritten())
                .containsExactly("'b'");
    }

    private static RoutineVariables assigning(String value) {
        return RoutineVariables.in(tokens("BEGIN v := " + value + "; END", "postgresql"), Set.of("p_epoch"));
    }

    private static Tokens tokens(String sql, String dialect) {
        return Lexer.tokens(SqlText.of(sql), DialectNames.named(dialect));
    }
}
