package dev.fencing.java.syntax.scope;

import dev.fencing.java.syntax.tree.SourceFile;
import dev.fencing.java.syntax.tree.Span;

/**
 * Reads what the tree does not keep. A plain search of a file's text may select candidates, but it also finds comments
 * and messages, so whatever decides a verdict reads the text through this class.
 */
public final class SourceText {

    private SourceText() {}

    /** Returns some code without comments and spare whitespace, so that its layout does not affect a comparison. */
    public static String compact(SourceFile file, Span range) {
        return read(file.text(), range, true, false);
    }

    /** The same, with empty literals. */
    public static String code(SourceFile file, Span range) {
        return read(file.text(), range, false, false);
    }

    /** Returns the range of a whole file. */
    public static Span all(SourceFile file) {
        return new Span(0, file.text().length());
    }

    /** Whether the code of a file, with its imports, contains some text outside comments and literals. */
    public static boolean contains(SourceFile file, String text) {
        return file.text().contains(text) && code(file, all(file)).contains(text);
    }

    /** Whether some code has an identifier. */
    public static boolean names(SourceFile file, Span range, String identifier) {
        return hasWord(file.written(range), identifier) && hasWord(code(file, range), identifier);
    }

    /** Whether the declaration of a type, method or field has a modifier. */
    public static boolean hasModifier(SourceFile file, Span declaration, String modifier) {
        return hasWord(read(file.text(), declaration, false, true), modifier);
    }

    private static boolean hasWord(String text, String word) {
        for (int at = text.indexOf(word); at >= 0; at = text.indexOf(word, at + 1)) {
            if (!isWordPart(text, at - 1) && !isWordPart(text, at + word.length())) {
                return true;
            }
        }
        return false;
    }

    private static boolean isWordPart(CharSequence text, int at) {
        return at >= 0 && at < text.length() && Character.isJavaIdentifierPart(text.charAt(at));
    }

    /** {@code header} stops before a body or an initializer, and leaves out what is in parentheses. */
    private static String read(String text, Span range, boolean literals, boolean header) {
        StringBuilder kept = new StringBuilder();
        int depth = 0;
        for (int at = range.start(), end; at < Math.min(range.end(), text.length()); at = end) {
            char next = text.charAt(at);
            end = endOfToken(text, at);
            depth += next == '(' ? 1 : next == ')' ? -1 : 0;
            if (header && depth == 0 && "{=;".indexOf(next) >= 0) {
                break;
            } else if (next > ' ' && (next != '/' || end == at + 1) && !(header && depth > 0)) {
                if (isWordPart(text, at) && isWordPart(kept, kept.length() - 1)) {
                    kept.append(' ');
                }
                kept.append(text, at, literals || (next != '"' && next != '\'') ? end : at + 1);
            }
        }
        return kept.toString();
    }

    /** Returns the end of a word, comment, literal or other character. What is not closed extends to the end. */
    private static int endOfToken(String text, int start) {
        char first = text.charAt(start);
        int at = start + 1;
        if (first == '"' || first == '\'') {
            String quote = text.startsWith("\"\"\"", start) ? "\"\"\"" : String.valueOf(first);
            at = start + quote.length();
            while (at < text.length() && !text.startsWith(quote, at)) {
                at += text.charAt(at) == '\\' ? 2 : 1;
            }
            return Math.min(text.length(), at + quote.length());
        } else if (first == '/' && text.startsWith("*", at)) {
            int close = text.indexOf("*/", at + 1);
            return close < 0 ? text.length() : close + 2;
        }
        boolean isComment = first == '/' && text.startsWith("/", at);
        while (isComment
                ? at < text.length() && "\r\n".indexOf(text.charAt(at)) < 0
                : isWordPart(text, start) && isWordPart(text, at)) {
            at++;
        }
        return at;
    }
}
