package dev.fencing.baseline;

import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Looks in a Java or Kotlin file for the method that an entry names. Such a method may have no finding any more,
 * because it is fenced now. It must then not pass its entry to a copy. A wrong match only prevents a move.
 */
public final class SourceMethods {

    private final List<Map.Entry<Integer, String>> tokens;

    public SourceMethods(String text) {
        this.tokens = new JavaTokens(text).all();
    }

    /**
     * Whether the method of an entry's job is still declared, with an annotation. One without any has lost its
     * schedule, and a registered task has no declaration.
     */
    public boolean declaresJob(BaselineEntry entry) {
        return entry.owner().job().endsWith(")")
                && declarations(entry.owner().method())
                        .anyMatch(name ->
                                IntStream.range(boundary(name, -1) + 1, name).anyMatch(i -> is(i, "@")));
    }

    /** Whether the writer of an entry has no body here any more, or calls a method such as {@code Stock.reserve}. */
    public boolean mayPassWrite(BaselineEntry entry, String member) {
        String callee = member.substring(member.indexOf('.') + 1);
        int[] bodies = declarations(entry.owner().writer())
                .filter(name -> !is(Math.min(boundary(name, 1), tokens.size() - 1), ";"))
                .toArray();
        return bodies.length == 0
                || IntStream.of(bodies)
                        .flatMap(name -> IntStream.range(name + 1, boundary(name, 1) - 1))
                        .anyMatch(i -> is(i, callee) && (is(i + 1, "(") || is(i - 1, ":")));
    }

    /** Whether a position is in the member that makes the write of an entry. */
    public boolean isInWriter(BaselineEntry entry, int position) {
        return declarations(entry.owner().writer())
                .anyMatch(name -> tokens.get(boundary(name, -1) + 1).getKey() <= position
                        && position
                                <= tokens.get(Math.min(boundary(name, 1), tokens.size() - 1))
                                        .getKey());
    }

    /**
     * Returns the index of each token that follows a type, and is the name of a method such as {@code Stock.reserve}.
     */
    private IntStream declarations(String member) {
        String[] names = member.split("\\.", 2);
        boolean hasClass =
                names.length == 2 && IntStream.range(0, tokens.size()).anyMatch(i -> is(i, names[0]));
        return IntStream.range(1, hasClass ? tokens.size() - 1 : 0)
                .filter(i -> is(i, names[1])
                        && is(i + 1, "(")
                        && tokens.get(i - 1).getValue().matches("[\\w$>\\]]+"));
    }

    /** Returns the index at which a declaration ends, or that of the token before it if {@code step} is -1. */
    private int boundary(int name, int step) {
        int parentheses = 0;
        int braces = 0;
        int at = name;
        for (; at >= 0 && at < tokens.size(); at += step) {
            parentheses += is(at, "(") ? 1 : is(at, ")") ? -1 : 0;
            braces += is(at, "{") ? 1 : is(at, "}") ? -1 : 0;
            boolean ends = is(at, ";") || is(at, "}") || (step < 0 && is(at, "{"));
            if (ends && parentheses == 0 && (step < 0 || braces <= 0)) {
                break;
            }
        }
        return at;
    }

    private boolean is(int index, String token) {
        return tokens.get(index).getValue().equals(token);
    }
}
