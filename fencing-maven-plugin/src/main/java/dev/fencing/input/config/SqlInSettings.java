package dev.fencing.input.config;

import dev.fencing.sql.SqlSource;
import dev.fencing.sql.SqlText;
import dev.fencing.sql.Token;
import dev.fencing.sql.TokenKind;
import dev.fencing.sql.lex.Lexer;

/** SQL that is itself the value of a setting, as Flyway's {@code initSql} is. */
public final class SqlInSettings {

    private SqlInSettings() {}

    /** Returns the same SQL, but reports show an ellipsis for each of its literals. */
    public static SqlSource withHiddenLiterals(SqlSource source) {
        SqlText text = source.text();
        SqlText.Builder marked = SqlText.builder();
        int at = 0;
        for (Token token : Lexer.tokens(text, source.dialect()).list()) {
            boolean isLiteral = token.kind() == TokenKind.STRING
                    || token.kind() == TokenKind.NUMBER
                    || token.kind() == TokenKind.UNTERMINATED;
            if (isLiteral) {
                marked.append(text.slice(at, token.start()))
                        .append(text.slice(token.start(), token.end())
                                .writtenAs(token.kind() == TokenKind.STRING ? "'…'" : "…"));
                at = token.end();
            }
        }
        return new SqlSource(
                source.path(), marked.append(text.slice(at, text.length())).build(), source.dialect());
    }
}
