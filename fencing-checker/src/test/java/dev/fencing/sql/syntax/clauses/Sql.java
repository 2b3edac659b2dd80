package dev.fencing.sql.syntax;

import dev.fencing.sql.Dialect;
import dev.fencing.sql.SqlText;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.dialect.Dialects;
import dev.fencing.sql.lex.Lexer;
import java.util.List;

/** Turns the SQL strings of the tests in this package into tokens and queries. */
final class Sql {

    private Sql() {}

    static Tokens tokens(String sql) {
        return tokens(sql, "auto");
    }

    static Tokens tokens(String sql, String dialectId) {
        Dialect dialect = Dialects.named(dialectId);
        return TokenCursor.of(Lexer.tokens(SqlText.of(sql), dialect), dialect).tokens();
    }

    static TokenCursor cursor(String sql) {
        return TokenCursor.of(tokens(sql));
    }

    static Select select(String sql) {
        return Query.of(tokens(sql)).first();
    }

    static List<String> written(List<Tokens> slices) {
        return slices.stream().map(Tokens::asWritten).toList();
    }
}
