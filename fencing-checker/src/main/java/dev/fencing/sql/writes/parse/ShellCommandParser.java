package dev.fencing.sql.writes.parse;

import dev.fencing.sql.SqlText;
import dev.fencing.sql.TokenKind;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.syntax.clauses.TokenCursor;
import dev.fencing.sql.syntax.lex.StringContents;
import dev.fencing.sql.syntax.script.Batch;
import dev.fencing.sql.writes.Target;
import dev.fencing.sql.writes.Write;
import java.util.List;
import java.util.Optional;

/**
 * Finds writes in a shell command started by psql's {@code \!}, SQL*Plus's {@code HOST} or {@code xp_cmdshell}. The
 * command may pass quoted SQL to a database client, as in {@code \! psql -c "UPDATE …"}.
 */
final class ShellCommandParser {

    /** The prefixes by which database clients mark a shell command, in lower case. */
    private static final List<String> PREFIXES =
            List.of("\\!", "!", ":!!", ".shell ", ".system ", "host ", "ho ", "system ");

    private ShellCommandParser() {}

    /** Whether the statement is a shell command. */
    static boolean isCommand(TokenCursor code) {
        if (code.size() < 2 || code.isKind(0, TokenKind.STRING)) {
            return false;
        }
        String text = code.tokens().text().text();
        int start = code.get(0).start();
        return PREFIXES.stream().anyMatch(prefix -> text.regionMatches(true, start, prefix, 0, prefix.length()));
    }

    /** Adds the writes in each quoted argument of the command. */
    static void parse(ParseContext context, Tokens line) {
        bulkCopy(context, line);
        for (int i = 0; i < line.size(); i++) {
            TokenKind kind = line.get(i).kind();
            if (kind == TokenKind.STRING || kind == TokenKind.QUOTED_NAME) {
                parseArgument(context, StringContents.of(line.text(), line.get(i), context.dialect()));
            }
        }
    }

    private static void parseArgument(ParseContext context, SqlText content) {
        context.nested(content, context.writeScope().inExecutedText(), Batch.alone(content))
                .ifPresent(inner -> {
                    Tokens tokens = inner.code().tokens();
                    // Quoted text that is not SQL may be another shell command, as in sh -c "psql -c '…'".
                    if (StatementDispatcher.VERBS.stream().anyMatch(verb -> tokens.is(0, verb))) {
                        StatementDispatcher.parse(inner);
                    } else {
                        parse(inner, tokens);
                    }
                });
    }

    /** Parses SQL Server's bulk load command, {@code bcp shop.dbo.inventory in stock.csv}. */
    private static void bulkCopy(ParseContext context, Tokens line) {
        if (!line.is(0, "BCP")) {
            return;
        }
        TokenCursor code = TokenCursor.of(line, context.dialect());
        Optional<TargetNameParser.Found> table = TargetNameParser.at(code, 1).filter(name -> code.is(name.end(), "IN"));
        table.ifPresent(name -> context.add(new Write.NeverFenced(
                line,
                context.writeScope(),
                new Target(name.name(), Optional.empty(), code.part(name.start(), name.end())),
                "bcp in")));
    }
}
