package dev.fencing.input.java;

import dev.fencing.java.syntax.tree.Span;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Set;

/** Finds the method bodies of top-level types that can be parsed later. The parser confirms that each is one. */
final class MethodBodies {
    /** Local types, and calls that belong in a constructor. */
    private static final List<String> EAGER = List.of("class ", "interface ", "record ", "enum ", "super(", "this(");

    private static final Set<String> CONTROL = Set.of("if", "for", "while", "switch", "try", "catch", "synchronized");

    private MethodBodies() {}

    /** Returns their ranges in the text of a {@link CompactSource}, with the braces. */
    static List<Span> in(String text) {
        List<Span> bodies = new ArrayList<>();
        char[] chars = text.toCharArray();
        int depth = 0;
        int header = 0;
        int open = 0;
        boolean eager = false;
        Deque<Integer> parentheses = new ArrayDeque<>();
        for (int at = 0; at < chars.length; at++) {
            char c = chars[at];
            if (c == '"' || c == '\'') {
                for (int last = CompactSource.endOfLiteral(text, at) - 1; at < last; at++) {
                    eager |= isSpecial(chars[at]);
                }
            } else if (isSpecial(c)) {
                eager = true;
            } else if (c == '(') {
                parentheses.push(at);
            } else if (c == ')' && !parentheses.isEmpty()) {
                int start = parentheses.pop();
                // A brace after any other parentheses opens an anonymous class.
                eager |= depth > 1 && text.startsWith("{", at + 1) && !CONTROL.contains(wordBefore(text, start));
            } else if (c == '{' && ++depth == 2) {
                open = at;
                eager = false;
            } else if (c == '}' && --depth == 1) {
                if (!eager && isMethod(text.substring(header, open)) && isPlain(text.substring(open, at))) {
                    bodies.add(new Span(open, at + 1));
                }
                header = at + 1;
            } else if (depth == 1 && (c == ';' || c == '{')) {
                header = at + 1;
            }
        }
        return bodies;
    }

    private static String wordBefore(String text, int end) {
        int start = end;
        while (start > 0 && Character.isJavaIdentifierPart(text.charAt(start - 1))) {
            start--;
        }
        return text.substring(start, end);
    }

    private static boolean isMethod(String header) {
        return (header.endsWith(")") || header.contains(")throws "))
                && !header.contains("new ")
                && !header.contains("record ");
    }

    /** Whether a character may hide a word from a search of the text. */
    private static boolean isSpecial(char c) {
        return c < ' ' || c > '~' || c == '\\';
    }

    private static boolean isPlain(String body) {

        // The name of a constructor reference, <init>, is not in the text.
        return EAGER.stream().noneMatch(body::contains) && !(body.contains("::") && body.contains("new"));
    }
}
