package dev.fencing.sql.syntax.clauses;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fencing.sql.Tokens;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class TokenCursorTest {

    @Test
    void splitsOnlyAtCommasOutsideGroups() {
        TokenCursor code = Sql.cursor("f(a, b), ARRAY[1, 2], CASE WHEN a THEN 1, 2 END, {fn a, b}, ");

        assertThat(Sql.written(code.split(0, code.size())))
                .containsExactly("f(a, b)", "ARRAY[1, 2]", "CASE WHEN a THEN 1, 2 END", "{fn a, b}", "");
        assertThat(code.split(0, 0)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            (a) + CASE WHEN (b) THEN 1 END | true
            t.case + t.end                 | true
            (a                             | false
            a)                             | false
            (CASE WHEN a THEN 1)           | false
            (a; b)                         | false
            a = 'unterminated              | false
            """)
    void knowsWhetherBracketsMatch(String sql, boolean balanced) {
        assertThat(Sql.cursor(sql).isBalanced()).isEqualTo(balanced);
    }

    @Test
    void parenthesesMatchAroundACaseWithoutEnd() {
        assertThat(Sql.cursor("(CASE a) b").closing(0)).isEqualTo(3);
    }

    @Test
    void sliceMatchesOnlyBracketsThatAreInsideIt() {
        TokenCursor whole = Sql.cursor("a (b (c) d) e (");
        TokenCursor cut = TokenCursor.of(whole.part(1, 6));
        TokenCursor inner = TokenCursor.of(whole.part(2, 7));

        assertThat(cut.closing(0)).isEqualTo(-1);
        assertThat(cut.isBalanced()).isFalse();
        assertThat(inner.closing(1)).isEqualTo(3);
        assertThat(inner.enclosing(2)).isEqualTo(1);
        assertThat(inner.enclosing(0)).isEqualTo(-1);
        assertThat(inner.isBalanced()).isTrue();
        assertThat(whole.rangeOf(inner.part(1, 4))).isEqualTo(new Range(3, 6));
    }

    @Test
    void wordAfterADotIsNotAKeyword() {
        TokenCursor code = Sql.cursor("t.limit = 1 LIMIT 2");

        assertThat(code.find(0, code.size(), "LIMIT")).isEqualTo(5);
        assertThat(code.indexOf(0, code.size(), "ORDER")).isEqualTo(-1);
    }

    @Test
    void slicesOfAStatementShareItsParsedNodes() {
        Tokens statement = Sql.tokens("x (SELECT a FROM t WHERE b = 1)");

        assertThat(Query.of(statement.part(2, 10)))
                .isSameAs(Query.of(statement.part(1, 11).part(1, 9)));
        assertThat(BooleanExpression.of(statement.part(7, 10), true))
                .isSameAs(BooleanExpression.of(
                        Query.of(statement.part(2, 10)).first().where(), true));
    }
}
