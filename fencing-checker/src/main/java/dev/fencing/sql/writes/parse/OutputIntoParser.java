package dev.fencing.sql.writes.parse;

import dev.fencing.sql.TokenKind;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.syntax.clauses.TokenCursor;
import dev.fencing.sql.writes.Write;
import java.util.List;
import java.util.Optional;

/**
 * Parses SQL Server's {@code OUTPUT … INTO table}, with which an INSERT, UPDATE, DELETE or MERGE also inserts the rows
 * that it changed into a second table.
 */
final class OutputIntoParser {

    private OutputIntoParser() {}

    /**
     * If there is an {@code OUTPUT … INTO t} clause between {@code from} and {@code to}, adds an insert into {@code t}.
     */
    static void parse(ParseContext context, int verb, int from, int to) {
        TokenCursor code = context.code();
        int output = code.indexOf(from, to, "OUTPUT");
        if (output < 0) {
            return;
        }
        int into = code.indexOf(output, to, "INTO");
        if (into < 0 || code.isKind(into + 1, TokenKind.PARAMETER)) {
            return;
        }
        Optional<TargetNameParser.Found> table = TargetNameParser.at(code, into + 1);
        if (table.isEmpty()) {
            return;
        }
        Optional<List<String>> columns = code.columnList(table.get().end());
        Tokens items = code.part(output + 1, into);
        context.add(new Write.Insert(
                code.part(verb, to),
                context.writeScope(),
                context.target(table.get(), Optional.empty()),
                columns,
                new Write.Source.Query(items, code.split(output + 1, into), List.of()),
                new Write.OnExisting.Fails()));
    }
}
