package dev.fencing.write.parse;

import dev.fencing.sql.SqlText;
import dev.fencing.sql.syntax.Range;
import dev.fencing.sql.syntax.TokenCursor;
import java.util.List;

/** Evaluates PostgreSQL's {@code format('… %I … %L … %s', …)}, as specified under "String Functions" in its manual. */
final class FormatCalls {

    private final TokenCursor code;
    private final StringExpressions texts;

    FormatCalls(TokenCursor code, StringExpressions texts) {
        this.code = code;
        this.texts = texts;
    }

    void append(ParseContext context, List<Range> arguments, SqlText.Builder into, int depth, int place) {
        if (arguments.isEmpty() || !texts.isConstant(arguments.get(0))) {
            into.hole(place);
            return;
        }
        int next = 1;
        Range strings = code.withoutParentheses(arguments.get(0));
        for (int s = strings.from(); s < strings.to(); s++) {
            SqlText format = texts.content(s);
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
                    value(context, specifier.kind, arguments, argument, into, depth, at);
                }
                plain = specifier.end;
                i = text.indexOf('%', plain);
            }
            into.append(format.slice(Math.min(plain, text.length()), text.length()));
        }
    }

    private void value(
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
        boolean constant = texts.isConstant(argument);
        switch (kind) {
            case 'L' -> {
                if (constant) {
                    into.appendAt("''", at);
                } else {
                    texts.literal(context, argument, into, at);
                }
            }
            // Table names match regardless of quotes, so %I is treated like %s.
            default -> texts.append(context, argument, into, depth + 1);
        }
    }

    /**
     * A format specifier, after its percent sign.
     *
     * @param position the argument's position from 1, or 0 for the next argument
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
