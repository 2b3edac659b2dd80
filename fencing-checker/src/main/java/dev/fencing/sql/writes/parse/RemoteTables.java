package dev.fencing.sql.writes.parse;

import dev.fencing.sql.SqlText;
import dev.fencing.sql.TokenKind;
import dev.fencing.sql.syntax.clauses.Select;
import dev.fencing.sql.syntax.clauses.TokenCursor;
import dev.fencing.sql.syntax.lex.Lexer;
import dev.fencing.sql.syntax.lex.StringContents;
import dev.fencing.sql.writes.parse.TargetNameParser.Found;
import java.util.Optional;

/**
 * Parses SQL Server's references to a table on another server: {@code OPENQUERY(server, 'SELECT … FROM t')},
 * {@code OPENROWSET('provider', 'connection', t)} and {@code OPENDATASOURCE('provider', 'connection').app.dbo.t}. A
 * write to a remote query writes the table that the query reads.
 */
final class RemoteTables {

    private RemoteTables() {}

    static boolean isAt(TokenCursor code, int at) {
        return code.isAny(at, "OPENQUERY", "OPENROWSET", "OPENDATASOURCE") && code.closing(at + 1) > 0;
    }

    /**
     * Returns the remote table that the call at {@code at} refers to; empty if the call reads a file, or a query
     * without a table.
     */
    static Optional<Found> at(TokenCursor code, int at) {
        int close = code.closing(at + 1);
        if (code.is(at, "OPENDATASOURCE")) {
            return code.is(close + 1, ".")
                    ? TargetNameParser.named(code, close + 2)
                            .map(table -> new Found(table.name(), Optional.empty(), at, table.end()))
                    : Optional.empty();
        }
        if (code.is(at + 2, "BULK")) {
            return Optional.empty();
        }
        Optional<Found> read = code.isKind(close - 1, TokenKind.STRING)
                ? firstTableOfQuery(code, close - 1)
                : tableInLastArgument(code, at + 2, close);
        return read.map(table -> new Found(table.name(), Optional.empty(), at, close + 1));
    }

    private static Optional<Found> firstTableOfQuery(TokenCursor code, int string) {
        SqlText content = StringContents.of(code.tokens().text(), code.get(string), code.dialect());
        TokenCursor query = TokenCursor.of(Lexer.tokens(content, code.dialect()), code.dialect());
        return Select.allIn(query.tokens()).stream()
                .filter(select -> !select.from().isEmpty())
                .map(select -> query.rangeOf(select.from().tokens()).from())
                .filter(from -> query.enclosing(from) < 0)
                .findFirst()
                .flatMap(from -> TargetNameParser.named(query, from));
    }

    private static Optional<Found> tableInLastArgument(TokenCursor code, int from, int close) {
        return code.ranges(from, close).stream()
                .reduce((first, second) -> second)
                .flatMap(argument -> TargetNameParser.named(code, argument.from()));
    }
}
