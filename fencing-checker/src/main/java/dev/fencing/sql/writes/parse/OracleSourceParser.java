package dev.fencing.sql.writes.parse;

import dev.fencing.sql.SqlText;
import dev.fencing.sql.Token;
import dev.fencing.sql.syntax.script.Batch;
import dev.fencing.sql.writes.WriteScope;
import java.util.Optional;

/**
 * Finds writes in Oracle's stored Java and JavaScript sources. Their SQL is in string literals and in SQLJ's <code>
 * #sql { … }</code>. An SQL lexer cannot find those, because a comment such as {@code // it's} would open a string.
 */
final class OracleSourceParser {

    private OracleSourceParser() {}

    static void parse(ParseContext context, Token source) {
        SqlText body = context.code().tokens().text().slice(source.start(), source.end());
        String text = body.text();
        int at = 0;
        while (at < text.length()) {
            char c = text.charAt(at);
            if (text.startsWith("//", at)) {
                at = find(text, "\n", at);
            } else if (text.startsWith("/*", at)) {
                at = find(text, "*/", at + 2) + 2;
            } else if (text.startsWith("#sql", at)) {
                int open = find(text, "{", at);
                at = parseSql(context, body, open + 1, find(text, "}", open));
            } else if (c == '"' || c == '\'' || c == '`') {
                at = parseSql(context, body, at + 1, endOfLiteral(text, at));
            } else {
                at++;
            }
        }
    }

    /** Parses the text between two offsets as SQL, and returns the offset after the quote or brace that ends it. */
    private static int parseSql(ParseContext context, SqlText body, int from, int to) {
        if (from < to) {
            SqlText sql = body.slice(from, to);
            WriteScope scope = new WriteScope(WriteScope.Kind.ROUTINE, Optional.empty(), Optional.empty());
            context.nested(sql, scope, Batch.alone(sql)).ifPresent(StatementDispatcher::parse);
        }
        return to + 1;
    }

    private static int endOfLiteral(String text, int open) {
        int at = open + 1;
        while (at < text.length() && text.charAt(at) != text.charAt(open)) {
            at += text.charAt(at) == '\\' ? 2 : 1;
        }
        return Math.min(at, text.length());
    }

    private static int find(String text, String wanted, int from) {
        int at = text.indexOf(wanted, from);
        return at < 0 ? text.length() : at;
    }
}
