package dev.fencing.sql.syntax.lex;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fencing.sql.Dialect;
import dev.fencing.sql.Limit;
import dev.fencing.sql.SqlText;
import dev.fencing.sql.Token;
import dev.fencing.sql.TokenKind;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.syntax.dialect.DialectNames;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the tokens of each dialect. In the tables, a tilde represents a line break. */
final class LexerTest {

    @ParameterizedTest
    @CsvSource(delimiter = '¦', quoteCharacter = '°', textBlock = """
            postgresql ¦ a<=-1.5e3                    ¦ WORD(a) SYMBOL(<=) SYMBOL(-) NUMBER(1.5e3)
            postgresql ¦ 'it''s' "a""b"               ¦ STRING(it's) QUOTED_NAME(a"b)
            postgresql ¦ E'a\\'b' U&'d\\0061t'        ¦ STRING(a'b) STRING(dat)
            postgresql ¦ $x$ $$ ; $x$                 ¦ STRING( $$ ; )
            postgresql ¦ a /* b /* c */ d */ e -- f   ¦ WORD(a) WORD(e)
            postgresql ¦ a[i:j]::int                  ¦ WORD(a) SYMBOL([) WORD(i) SYMBOL(:) WORD(j) SYMBOL(]) SYMBOL(::) WORD(int)
            postgresql ¦ a ?| b                       ¦ WORD(a) SYMBOL(?|) WORD(b)
            mysql      ¦ "a\\"b" `c` # d              ¦ STRING(a"b) QUOTED_NAME(c)
            mysql      ¦ 1--2                         ¦ NUMBER(1) SYMBOL(-) SYMBOL(-) NUMBER(2)
            mysql      ¦ /*!50001 DROP */ /* VIEW */  ¦ WORD(DROP)
            oracle     ¦ q'[it's]' &name :new.id      ¦ STRING(it's) PARAMETER(name) WORD(:new) SYMBOL(.) WORD(id)
            sqlserver  ¦ [a]]b] N'c' #tmp @@ROWCOUNT  ¦ QUOTED_NAME(a]b) STRING(c) WORD(#tmp) WORD(@@ROWCOUNT)
            auto       ¦ ? $2 :a @b #{c,jdbcType=INT} ¦ PARAMETER() PARAMETER(2) PARAMETER(a) PARAMETER(b) PARAMETER(c)
            auto       ¦ {0} %PREFIX% @db.name@       ¦ HOLE({0}) HOLE(%PREFIX%) HOLE(@db.name@)
            auto       ¦ a 'b; c                      ¦ WORD(a) UNTERMINATED('b; c)
            auto       ¦ a /* b                       ¦ WORD(a) UNTERMINATED(/* b)
            oracle     ¦ CREATE JAVA SOURCE AS a';~/~b ¦ WORD(CREATE) WORD(JAVA) WORD(SOURCE) WORD(AS) STRING( a';) SYMBOL(/) WORD(b)
            oracle     ¦ CREATE JAVA SOURCE AS a {'}  ¦ WORD(CREATE) WORD(JAVA) WORD(SOURCE) WORD(AS) STRING( a {'})
            oracle     ¦ CREATE JAVA SOURCE AS a {} b ¦ WORD(CREATE) WORD(JAVA) WORD(SOURCE) WORD(AS) UNTERMINATED( a {} b)
            """)
    void splitsTextIntoTokens(String dialect, String sql, String expected) {
        Tokens tokens = Lexer.tokens(SqlText.of(sql.replace('~', '\n')), DialectNames.named(dialect));

        assertThat(tokens.list().stream()
                        .map(token -> token.kind() + "(" + token.value() + ")")
                        .collect(Collectors.joining(" ")))
                .isEqualTo(expected);
    }

    @Test
    void keywordsMatchOnlyUnquotedWordsIgnoringCase() {
        Tokens tokens = Lexer.tokens(SqlText.of("sEt \"set\" 'set' net"), DialectNames.named("postgresql"));

        assertThat(tokens.list()).map(token -> token.is("SET")).containsExactly(true, false, false, false);
    }

    @Test
    void stringContentKeepsItsSourcePositions() {
        SqlText text = SqlText.of("DO 'a''b'");
        Dialect dialect = DialectNames.named("postgresql");

        SqlText content = StringContents.of(text, Lexer.tokens(text, dialect).get(1), dialect);

        assertThat(content.text()).isEqualTo("a'b");
        assertThat(content.sourceOffset(2)).isEqualTo(7);
    }

    @Test
    void partsOfLazyTokensHaveTheirOwnBounds() {
        Tokens lazy = Lexer.lazily(SqlText.of("a b c d e"), 2, 9, DialectNames.named("auto"));

        Tokens part = lazy.part(1, 4).part(0, 2);

        assertThat(part.asWritten()).isEqualTo("c d");
        assertThat(part.list()).last().isEqualTo(new Token(TokenKind.WORD, 6, 7, "d"));
        assertThat(part.is(2, "e")).isFalse();
    }

    @Test
    void lazyTokensReportTheLimitThatLexingWouldExceed() {
        SqlText text = SqlText.of(",".repeat(Limit.STATEMENT_TOKENS.value() + 1));
        Dialect dialect = DialectNames.named("auto");

        assertThat(Lexer.exceeded(Lexer.lazily(text, 0, text.length(), dialect)))
                .contains(Limit.STATEMENT_TOKENS);
        assertThat(Lexer.exceeded(Lexer.lazily(text, 1, text.length(), dialect)))
                .isEmpty();
    }
}
