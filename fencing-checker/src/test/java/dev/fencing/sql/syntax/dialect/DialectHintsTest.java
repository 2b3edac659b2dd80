package dev.fencing.sql.syntax.dialect;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DialectHintsTest {

    /** A tilde represents a line break. */
    @ParameterizedTest
    @CsvSource({
        "'SELECT 1~   GO~', sqlserver",
        "'  DELIMITER //', mysql",
        "'END;~ /', oracle",
        "'SELECT   a::text', postgresql",
        "'SELECT 1 GO', auto",
        "'SELECT my_sysdate', auto",
        "'SELECT `jsonb` FROM t', mysql",
        "'SELECT 1;~.mode csv', sqlite",
        "'SELECT t~ .mode', auto",
        "'select 1 from  dual', oracle",
        "'SELECT `a` FROM DUAL', mysql",
        "'SELECT `a`, GETDATE()', auto"
    })
    void hintsMatchOnlyAtTheStartOfALineWordOrSymbol(String text, String dialect) {
        assertThat(DialectHints.in(text.replace('~', '\n'))).isEqualTo(dialect);
    }
}
