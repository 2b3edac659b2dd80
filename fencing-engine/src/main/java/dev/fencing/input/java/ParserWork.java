package dev.fencing.input.java;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Estimates how many characters JavaParser reads, because it cannot be stopped once it has begun. It looks ahead over
 * each statement that starts with an expression, so a block inside an expression doubles the work for all code in it.
 */
final class ParserWork {

    static final long MAX_REPEATED_CHARACTERS = 20_000_000;

    /** Any file may be read this often, however long it is. */
    private static final int FREE_READINGS = 16;

    /** An open bracket, how often the code in it is read, and whether the parser looks ahead over its statement. */
    private record Bracket(char kind, double readings, boolean looksAhead) {}

    private ParserWork() {}

    static boolean isTooMuch(CompactSource source) {
        String text = source.text();
        Deque<Bracket> outer = new ArrayDeque<>();
        Bracket open = new Bracket('{', 1, true);
        boolean creates = false;
        double work = 0;
        for (int at = 0; at < text.length(); at++) {
            char c = text.charAt(at);
            work += open.readings() - FREE_READINGS;
            if (c == '"' || c == '\'') {
                at = CompactSource.endOfLiteral(text, at) - 1;
            } else if (c == '(' || c == '[' || c == '{') {
                boolean doubles = c == '{' && open.looksAhead() && (open.kind() != '{' || creates);
                outer.push(open);
                open = new Bracket(c, open.readings() * (doubles ? 2 : 1), c == '{' || open.looksAhead());
            } else if ((c == ')' || c == ']' || c == '}') && !outer.isEmpty()) {
                open = outer.pop();
            }
            if (open.kind() == '{') {
                if (c == ';' || (c == 'r' && isReturn(text, at))) {
                    open = new Bracket('{', open.readings(), c == ';');
                }
                creates = c != ';' && c != '{' && c != '}' && (creates || (c == 'n' && text.startsWith("new ", at)));
            }
        }
        return work > MAX_REPEATED_CHARACTERS;
    }

    private static boolean isReturn(String text, int at) {
        return text.startsWith("return ", at) && at > 0 && !Character.isJavaIdentifierPart(text.charAt(at - 1));
    }
}
