package dev.fencing.sql.writes.parse;

import dev.fencing.sql.Dialect;
import dev.fencing.sql.Limit;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.syntax.clauses.TokenCursor;
import dev.fencing.sql.syntax.lex.Lexer;
import dev.fencing.sql.syntax.script.Batch;
import dev.fencing.sql.syntax.script.ScriptStatement;
import dev.fencing.sql.writes.ParsedStatement;
import dev.fencing.sql.writes.Write;
import dev.fencing.sql.writes.WriteScope;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds every write in a statement, including those in its CTEs, routine bodies and dynamic SQL. */
public final class WriteFinder {

    private WriteFinder() {}

    /** Returns the writes of a single statement in the given scope. */
    public static List<Write> writesIn(Tokens statement, WriteScope writeScope, Dialect dialect) {
        ParseContext context =
                new ParseContext(TokenCursor.of(statement, dialect), writeScope, Batch.alone(statement.text()));
        StatementDispatcher.parse(context);
        return context.result().writes();
    }

    /** Returns the writes of a statement together with the SQL that it executes. */
    public static ParsedStatement parse(ScriptStatement statement, Dialect dialect) {
        Tokens tokens = statement.tokens();
        WriteScope script = WriteScope.script().with(statement.batch().variables());
        Optional<Limit> exceeded = Lexer.exceeded(tokens);
        if (exceeded.isPresent()) {
            Tokens unread = Tokens.opaque(tokens.text(), tokens.start(), tokens.end());
            return new ParsedStatement(
                    unread, List.of(new Write.Unread(unread, script, exceeded.get())), List.of(), Map.of());
        }
        ParseContext context =
                new ParseContext(TokenCursor.of(tokens, Lexer.dialectOf(tokens, dialect)), script, statement.batch());

        StatementDispatcher.parse(context);
        if (statement.rowsRun()) {
            GexecParser.parse(context.over(context.code(), script));
        }
        return context.result();
    }
}
