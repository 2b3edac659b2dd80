package dev.fencing.input.java;

import dev.fencing.java.syntax.tree.SourceFile;
import dev.fencing.java.syntax.tree.Span;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Java source without comments, spare whitespace and plain imports. JavaParser creates a token for every space and
 * scans comments character by character, which is much of its time on ordinary code.
 */
final class CompactSource {
    /** These never form a longer token with a neighbour. */
    private static final String SEPARATORS = "(){};,";

    private static final Pattern IMPORT = Pattern.compile("import (static )?+([\\w.]*\\w)(\\.\\*)?;");

    private final String original;
    private final String text;
    private final int[] offsets;
    private final List<SourceFile.Import> imports;

    private CompactSource(String original, String text, int[] offsets, List<SourceFile.Import> imports) {
        this.imports = List.copyOf(imports);
        this.original = original;
        this.text = text;
        this.offsets = offsets;
    }

    static CompactSource of(String source) {
        char[] kept = source.toCharArray();
        int[] offsets = new int[source.length()];
        int length = 0;
        int at = 0;
        while (at < source.length()) {
            // Whitespace, quotes and the start of a comment all sort before this.
            if (kept[at] > '/') {
                offsets[length] = at;
                kept[length++] = kept[at++];
                continue;
            }
            int next = endOfGap(source, at);
            if (next == at) {
                for (int end = endOfLiteral(source, at); at < end; at++) {
                    offsets[length] = at;
                    kept[length++] = source.charAt(at);
                }
                continue;
            }
            if (length > 0
                    && next < source.length()
                    && SEPARATORS.indexOf(kept[length - 1]) < 0
                    && SEPARATORS.indexOf(source.charAt(next)) < 0) {
                offsets[length] = at;
                kept[length++] = ' ';
            }
            at = next;
        }
        return withoutImports(source, new String(kept, 0, length), offsets);
    }

    /** An import of any other form, and those after it, are left to the parser. */
    private static CompactSource withoutImports(String source, String text, int[] offsets) {
        int start = text.startsWith("package ") ? text.indexOf(';') + 1 : 0;
        int end = start;
        List<SourceFile.Import> imports = new ArrayList<>();
        Matcher next = IMPORT.matcher(text);
        while (next.region(end, text.length()).lookingAt()) {
            imports.add(new SourceFile.Import(next.group(2), next.start(1) >= 0, next.start(3) >= 0));
            end = next.end();
        }
        System.arraycopy(offsets, end, offsets, start, text.length() - end);
        return new CompactSource(source, text.substring(0, start) + text.substring(end), offsets, imports);
    }

    /** Keeps every character, so that the parser's messages name the right line. */
    static CompactSource unchanged(String source) {
        return new CompactSource(
                source, source, IntStream.range(0, source.length()).toArray(), List.of());
    }

    /** Returns this source with only the braces left of some blocks, given in order as ranges of {@link #text}. */
    CompactSource without(List<Span> blocks) {
        StringBuilder kept = new StringBuilder();
        int[] moved = new int[text.length()];
        int from = 0;
        for (Span block : blocks) {
            System.arraycopy(offsets, from, moved, kept.length(), block.start() + 1 - from);
            kept.append(text.substring(from, block.start() + 1));
            from = block.end() - 1;
        }
        System.arraycopy(offsets, from, moved, kept.length(), text.length() - from);
        return new CompactSource(original, kept + text.substring(from), moved, imports);
    }

    /** Compacts one block of a file. */
    static CompactSource ofBlock(String source, Span block) {
        CompactSource part = of(source.substring(block.start(), block.end()));
        Arrays.setAll(part.offsets, i -> part.offsets[i] + block.start());
        return new CompactSource(source, part.text, part.offsets, List.of());
    }

    String original() {
        return original;
    }

    /** Returns the imports that were removed. */
    List<SourceFile.Import> imports() {
        return imports;
    }

    String text() {
        return text;
    }

    /** Returns where a character of {@link #text} is in the original. */
    int originalOffset(int offset) {
        return offset < text.length() ? offsets[offset] : original.length();
    }

    /** Skips whitespace and complete comments. */
    private static int endOfGap(String source, int start) {
        int at = start;
        while (at < source.length()) {
            char c = source.charAt(at);
            if (c == ' ' || c == '\t' || isLineEnd(c)) {
                at++;
            } else if (c == '/' && source.startsWith("//", at)) {
                while (at < source.length() && !isLineEnd(source.charAt(at))) {
                    at++;
                }
            } else {
                int close = c == '/' && source.startsWith("/*", at) ? source.indexOf("*/", at + 2) : -1;
                if (close < 0) {
                    break;
                }
                at = close + 2;
            }
        }
        return at;
    }

    /** Skips a literal or one other character. What is not closed extends to the end, and the parser rejects it. */
    static int endOfLiteral(String source, int start) {
        char c = source.charAt(start);
        if (c != '"' && c != '\'') {
            return c == '/' && source.startsWith("/*", start) ? source.length() : start + 1;
        }
        String quote = source.startsWith("\"\"\"", start) ? "\"\"\"" : String.valueOf(c);
        int at = start + quote.length();
        while (at < source.length() && !source.startsWith(quote, at)) {
            at += source.charAt(at) == '\\' ? 2 : 1;
        }
        return Math.min(source.length(), at + quote.length());
    }

    private static boolean isLineEnd(char c) {
        return c == '\n' || c == '\r';
    }
}
