package dev.fencing.sql.syntax.clauses;

import dev.fencing.sql.Dialect;
import dev.fencing.sql.SqlText;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.syntax.dialect.DialectNames;
import dev.fencing.sql.syntax.lex.Lexer;
import java.util.List;

/** Turns the SQL strings of the tests in this package into tokens and queries. */
final class Sql {

    private Sql() {}

    static Tokens tokens(String sql) {
        return tokens(sql, "auto");
    }

    static Tokens tokens(String sql, String dialectId) {
        Dialect dialect = DialectNames.named(dialectId);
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
