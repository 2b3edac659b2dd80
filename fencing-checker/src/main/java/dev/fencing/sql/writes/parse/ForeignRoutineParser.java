package dev.fencing.sql.writes.parse;

import dev.fencing.sql.SqlText;
import dev.fencing.sql.TokenKind;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.syntax.lex.StringContents;
import dev.fencing.sql.syntax.script.Batch;

/**
 * Finds writes in a routine written in another language, such as PL/Python or PL/Perl, whose SQL is in string literals.
 */
final class ForeignRoutineParser {

    private ForeignRoutineParser() {}

    /**
     * Parses each string literal of the routine's body as SQL. The SQL lexer takes a string in double quotes for a
     * quoted name, so those are parsed too.
     */
    static void parse(ParseContext context) {
        Tokens body = context.code().tokens();
        for (int i = 0; i < body.size(); i++) {
            TokenKind kind = body.get(i).kind();
            if (kind == TokenKind.STRING || kind == TokenKind.QUOTED_NAME) {
                SqlText content = StringContents.of(body.text(), body.get(i), context.dialect());
                context.nested(content, context.writeScope(), Batch.alone(content))
                        .ifPresent(StatementDispatcher::parse);
            }
        }
    }
}
