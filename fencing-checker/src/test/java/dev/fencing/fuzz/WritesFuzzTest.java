package dev.fencing.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fencing.sql.SqlSource;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.syntax.script.ScriptStatement;
import dev.fencing.sql.syntax.script.ScriptStatements;
import dev.fencing.sql.writes.Write;
import dev.fencing.sql.writes.parse.WriteFinder;

/** For any input, each write has a valid source position, and its table name belongs to the same text as the write. */
class WritesFuzzTest {

    @SqlFuzzTest
    void writes(byte[] bytes) {
        SqlSource source = FuzzedSql.source(bytes);
        BoundedTime.hold(source.text().length(), () -> checkWrites(source));
    }

    private static void checkWrites(SqlSource source) {
        for (ScriptStatement statement : ScriptStatements.split(source.text(), source.dialect())) {
            for (Write write : WriteFinder.parse(statement, source.dialect()).writes()) {
                assertValidPosition(write.at(), source);
                if (write instanceof Write.ToTable known) {
                    assertValidPosition(known.target().written(), source);
                    assertThat(known.target().written().text().text())
                            .isEqualTo(write.at().text().text());
                }
            }
        }
    }

    private static void assertValidPosition(Tokens tokens, SqlSource source) {
        assertThat(tokens.list()).isNotEmpty();
        assertThat(tokens.end()).isBetween(tokens.start(), tokens.text().length());
        assertThat(tokens.text().sourceOffset(tokens.start()))
                .isBetween(0, source.text().length());
    }
}
