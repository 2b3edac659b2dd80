package dev.fencing.baseline;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Finds the tokens of the Java statement at a position. It is lexical, so that fingerprints do not depend on the
 * version of a parser or on whether the file compiles.
 */
public final class JavaTokens {

    private static final String TEXT_BLOCK = "\"\"\"";

    private final String text;

    /** The end of each token by its start. */
    private final NavigableMap<Integer, Integer> tokens = new TreeMap<>();

    public JavaTokens(String text) {
        this.text = text;
        int at = 0;
        while (at < text.length()) {
            if (text.startsWith("//", at)) {
                at = after("\n", at + 2, false);
            } else if (text.startsWith("/*", at)) {
                at = after("*/", at + 2, false);
            } else if (Character.isWhitespace(text.charAt(at))) {
                at++;
            } else {
                int end = endOfToken(at);
                tokens.put(at, end);
                at = end;
            }
        }
    }

    /** Returns each token with its start. */
    List<Map.Entry<Integer, String>> all() {
        return tokens.entrySet().stream()
                .map(each -> Map.entry(each.getKey(), text.substring(each.getKey(), each.getValue())))
                .toList();
    }

    /** Whether the position is in a string literal. */
    public boolean isLiteral(int position) {
        Map.Entry<Integer, Integer> token = tokens.floorEntry(position);
        return token != null && position < token.getValue() && text.charAt(token.getKey()) == '"';
    }

    /** Returns the tokens of the statement or declaration header that contains a range. */
    Stream<String> statement(int start, int end) {
        int from = start;
        for (int token : tokens.headMap(start, false).descendingKeySet()) {
            if (isBoundary(token)) {
                break;
            }
            from = token;
        }
        List<String> statement = new ArrayList<>();
        int depth = 0;
        for (Map.Entry<Integer, Integer> token : tokens.tailMap(from).entrySet()) {
            if (token.getValue() >= end && depth <= 0 && isBoundary(token.getKey())) {
                break;
            }
            String written = text.substring(token.getKey(), token.getValue());
            depth += written.equals("(") ? 1 : written.equals(")") ? -1 : 0;
            statement.add(written.startsWith(TEXT_BLOCK) ? written.replaceAll("\\s+", " ") : written);
        }
        return statement.stream();
    }

    private boolean isBoundary(int token) {
        return ";{}".indexOf(text.charAt(token)) >= 0;
    }

    private int endOfToken(int start) {
        char first = text.charAt(start);
        if (first == '"' || first == '\'') {
            String quote = text.startsWith(TEXT_BLOCK, start) ? TEXT_BLOCK : String.valueOf(first);
            return after(quote, start + quote.length(), true);
        }
        int end = start + 1;
        while (Character.isJavaIdentifierPart(first)
                && end < text.length()
                && Character.isJavaIdentifierPart(text.charAt(end))) {
            end++;
        }
        return end;
    }

    private int after(String closing, int from, boolean escapes) {
        int at = from;
        while (at < text.length() && !text.startsWith(closing, at)) {
            at += escapes && text.charAt(at) == '\\' ? 2 : 1;
        }
        return Math.min(text.length(), at + closing.length());
    }
}
