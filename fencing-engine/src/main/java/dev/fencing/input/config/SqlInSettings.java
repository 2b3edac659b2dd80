package dev.fencing.input.config;

import dev.fencing.sql.SqlSource;
import dev.fencing.sql.SqlText;
import dev.fencing.sql.Token;
import dev.fencing.sql.TokenKind;
import dev.fencing.sql.syntax.lex.Lexer;

/** SQL that is itself the value of a setting, as Flyway's {@code initSql} is. */
public final class SqlInSettings {

    private SqlInSettings() {}

    /** Returns the same SQL, but reports show an ellipsis for each of its literals and comments. */
    public static SqlSource withHiddenLiterals(SqlSource source) {
        SqlText text = source.text();
        SqlText.Builder marked = SqlText.builder();
        int at = 0;
        for (Token token : Lexer.tokens(text, source.dialect()).list()) {
            // The comments before the first token are those of the file, such as an allowance.
            SqlText gap = text.slice(at, token.start());
            marked.append(at == 0 || gap.text().isBlank() ? gap : gap.writtenAs(" "));
            SqlText own = text.slice(token.start(), token.end());
            marked.append(
                    mayBeSecret(token, own.text())
                            ? own.writtenAs(token.kind() == TokenKind.STRING ? "'…'" : "…")
                            : own);
            at = token.end();
        }
        return new SqlSource(
                source.path(), marked.append(text.slice(at, text.length())).build(), source.dialect());
    }

    /** MySQL has strings in double quotes, and a placeholder may have a default, as in <code>${key:secret}</code>. */
    private static boolean mayBeSecret(Token token, String text) {
        boolean isLiteral = token.kind() == TokenKind.STRING
                || token.kind() == TokenKind.NUMBER
                || token.kind() == TokenKind.UNTERMINATED;
        return isLiteral || text.startsWith("\"") || (text.contains("${") && text.contains(":"));
    }
}
