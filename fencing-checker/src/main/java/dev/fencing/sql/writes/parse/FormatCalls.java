package dev.fencing.sql.writes.parse;

import dev.fencing.sql.SqlText;
import dev.fencing.sql.syntax.clauses.Range;
import dev.fencing.sql.syntax.clauses.TokenCursor;
import java.util.List;

/** Evaluates PostgreSQL's {@code format('… %I … %L … %s', …)}, as specified under "String Functions" in its manual. */
record FormatCalls(TokenCursor code, StringExpressions evaluator) {

    /**
     * Appends the result of a {@code format} call with these arguments. If the format string is not a constant, appends
     * a hole (unknown text) at the source offset {@code offset}.
     */
    void append(ParseContext context, List<Range> arguments, SqlText.Builder into, int depth, int offset) {
        if (arguments.isEmpty() || !evaluator.isConstant(arguments.get(0))) {
            into.hole(offset);
            return;
        }
        int next = 1;
        Range strings = code.withoutParentheses(arguments.get(0));
        for (int s = strings.from(); s < strings.to(); s++) {
            SqlText format = evaluator.content(s);
            String text = format.text();
            int plain = 0;
            int i = text.indexOf('%');
            while (i >= 0 && i + 1 < text.length()) {
                into.append(format.slice(plain, i));
                Specifier specifier = Specifier.at(text, i + 1);
                int at = format.sourceOffset(i);
                if (specifier.kind == '%') {
                    into.appendAt("%", at);
                } else {
                    int argument = specifier.position > 0 ? specifier.position : next;
                    next = argument + 1;
                    appendArgument(context, specifier.kind, arguments, argument, into, depth, at);
                }
                plain = specifier.end;
                i = text.indexOf('%', plain);
            }
            into.append(format.slice(Math.min(plain, text.length()), text.length()));
        }
    }

    private void appendArgument(
            ParseContext context,
            char kind,
            List<Range> arguments,
            int index,
            SqlText.Builder into,
            int depth,
            int at) {
        if (index >= arguments.size()) {
            into.hole(at);
            return;
        }
        Range argument = arguments.get(index);
        if (kind != 'L') {
            // Treat %I (a quoted identifier) like %s, because table names are matched regardless of quotes.
            evaluator.append(context, argument, into, depth + 1);
        } else if (evaluator.isConstant(argument)) {
            into.appendAt("''", at);
        } else {
            evaluator.appendQuoted(context, argument, into, at);
        }
    }

    /**
     * A format specifier such as {@code %s} or {@code %2$I}.
     *
     * @param position the argument's number, such as 2 in {@code %2$I}; 0 if the specifier takes the next argument
     * @param end the offset after the specifier
     */
    private record Specifier(int position, char kind, int end) {

        static Specifier at(String text, int from) {
            int i = from;
            int number = 0;
            while (i < text.length() && i - from < 6 && Character.isDigit(text.charAt(i))) {
                number = number * 10 + Character.digit(text.charAt(i), 10);
                i++;
            }
            int position = i < text.length() && text.charAt(i) == '$' ? number : 0;
            i += position > 0 ? 1 : 0;
            while (i < text.length() && (text.charAt(i) == '-' || Character.isDigit(text.charAt(i)))) {
                i++;
            }
            return i < text.length() ? new Specifier(position, text.charAt(i), i + 1) : new Specifier(position, 's', i);
        }
    }
}
