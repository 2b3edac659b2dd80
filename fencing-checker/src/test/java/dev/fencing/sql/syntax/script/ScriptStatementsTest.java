package dev.fencing.sql.syntax.script;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fencing.sql.SqlText;
import dev.fencing.sql.syntax.dialect.DialectNames;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how scripts are split into statements. A tilde represents a line break. */
final class ScriptStatementsTest {

    @ParameterizedTest
    @CsvSource(delimiter = '¦', quoteCharacter = '°', textBlock = """
            postgresql ¦ SELECT ';';; /* ; */ SELECT 2                        ¦ <SELECT ';'> <SELECT 2>
            postgresql ¦ BEGIN; DO $$ a; b $$; END                            ¦ <BEGIN> <DO $$ a; b $$> <END>
            postgresql ¦ CREATE FUNCTION f() BEGIN ATOMIC a; b; END; c        ¦ <CREATE FUNCTION f() BEGIN ATOMIC a; b; END> <c>
            postgresql ¦ CREATE RULE r AS ON DELETE TO t DO (a; b); c         ¦ <CREATE RULE r AS ON DELETE TO t DO (a; b)> <c>
            postgresql ¦ \\set a 1~SELECT 1 \\gset~\\copy t from 'f'~b        ¦ <SELECT 1> <\\copy t from 'f'> <b>
            postgresql ¦ COPY t FROM stdin;~it's; data~\\.~b                  ¦ <COPY t FROM stdin> <b>
            mysql      ¦ DELIMITER //~a; b//~DELIMITER ;~c; d                 ¦ <a; b> <c> <d>
            mysql      ¦ CREATE PROCEDURE p() BEGIN IF a THEN b; END IF; END; c ¦ <CREATE PROCEDURE p() BEGIN IF a THEN b; END IF; END> <c>
            oracle     ¦ PROMPT it's~DECLARE a INT; BEGIN b; END;~/~c         ¦ <DECLARE a INT; BEGIN b; END> <c>
            oracle     ¦ CREATE JAVA SOURCE AS a; // it's~/~b                 ¦ <CREATE JAVA SOURCE AS a; // it's> <b>
            auto       ¦ CREATE MLE MODULE m LANGUAGE JAVASCRIPT AS a; `~/~b  ¦ <CREATE MLE MODULE m LANGUAGE JAVASCRIPT AS a; `> <b>
            sqlserver  ¦ DELETE a UPDATE b SET c = 1~GO~d                     ¦ <DELETE a> <UPDATE b SET c = 1> <d>
            sqlserver  ¦ CREATE PROC p AS a; DELETE b~GO~c                    ¦ <CREATE PROC p AS a; DELETE b> <c>
            sqlite     ¦ .mode csv~CREATE TRIGGER t BEGIN a; END; b           ¦ <CREATE TRIGGER t BEGIN a; END> <b>
            """)
    void findsTheStatementBoundaries(String dialect, String script, String expected) {
        assertThat(split(dialect, script).stream()
                        .map(statement -> "<" + statement.tokens().asWritten() + ">")
                        .collect(Collectors.joining(" ")))
                .isEqualTo(expected);
    }

    @Test
    void onlyPlainWritesAreDataOnly() {
        assertThat(split("mysql", "INSERT INTO t VALUES (1); UPDATE t SET a = @b; DROP TABLE t; SELECT 1"))
                .map(ScriptStatement::dataOnly)
                .containsExactly(true, false, false, false);
    }

    @Test
    void gexecMarksTheStatementBeforeIt() {
        assertThat(split("postgresql", "SELECT 1; SELECT 2 \\gexec~SELECT 3"))
                .map(ScriptStatement::rowsRun)
                .containsExactly(false, true, false);
    }

    @Test
    void goEndsTheScopeOfVariables() {
        assertThat(split("sqlserver", "SET @a = 1; SELECT @a~GO~SELECT @a"))
                .map(statement -> statement.batch().values().has("@a"))
                .containsExactly(true, true, false);
    }

    private static List<ScriptStatement> split(String dialect, String script) {
        return ScriptStatements.split(SqlText.of(script.replace('~', '\n')), DialectNames.named(dialect));
    }
}
