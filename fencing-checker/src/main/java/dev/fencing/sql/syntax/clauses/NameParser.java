package dev.fencing.sql.syntax.clauses;

import dev.fencing.sql.SqlText;
import dev.fencing.sql.Token;
import dev.fencing.sql.TokenKind;
import dev.fencing.sql.Tokens;
import java.util.Locale;
import java.util.Optional;

/**
 * Parses a possibly qualified name, such as {@code app.jobs}. Its parts may contain placeholders for text that is
 * filled in at run time, as in {@code app.stock_%s}.
 */
final class NameParser {

    private NameParser() {}

    /**
     * One part of a qualified name, such as {@code stock_%s} in {@code app.stock_%s}. The strings are the known text
     * before, between and after its placeholders; without placeholders, {@code prefix} and {@code suffix} are the whole
     * part. {@code end} is the index of the token after the part.
     */
    private record Part(String prefix, String middle, String suffix, boolean hasPlaceholder, int end) {

        static Part literal(String text, int end) {
            return new Part(text, "", text, false, end);
        }
    }

    static Optional<ObjectName> name(TokenCursor code, int at) {
        Optional<Part> first = part(code, isDefaultQualifier(code, at) ? at + 1 : at);
        if (first.isEmpty()) {
            return Optional.empty();
        }
        Part name = first.get();
        Optional<Part> schema = Optional.empty();
        int parts = 1;
        while (code.is(name.end, ".")) {
            int next = name.end + 1;
            while (code.is(next, ".")) {
                // SQL Server allows the schema to be omitted: database..table
                next++;
            }
            Optional<Part> following = part(code, next);
            if (following.isEmpty()) {
                break;
            }
            schema = next > name.end + 1 ? Optional.empty() : Optional.of(name);
            name = following.get();
            parts++;
        }
        int end = name.end;
        if (code.is(end, "@") && code.isName(end + 1)) {
            // Skip the database link of Oracle's table@database_link.
            end += 2;
        }
        Tokens tokens = code.part(at, end);
        Optional<String> qualifier = schema.filter(s -> !s.hasPlaceholder).map(s -> lower(s.prefix));
        if (name.hasPlaceholder) {
            ObjectName.Pattern pattern =
                    new ObjectName.Pattern(lower(name.prefix), lower(name.middle), lower(name.suffix));
            return Optional.of(new ObjectName(tokens, qualifier, "", Optional.of(pattern), parts > 1));
        }
        return name.prefix.isEmpty()
                ? Optional.empty()
                : Optional.of(new ObjectName(tokens, qualifier, lower(name.prefix), Optional.empty(), parts > 1));
    }

    /** Whether the token at index {@code at} can be the start of a table or routine name. */
    static boolean startsAt(TokenCursor code, int at) {
        return part(code, at).isPresent();
    }

    /** Hibernate replaces these by the default schema or catalog and a dot, or by nothing. */
    private static boolean isDefaultQualifier(TokenCursor code, int at) {
        return code.isKind(at, TokenKind.HOLE)
                && code.part(at, at + 1).asWritten().matches("\\{h-(schema|catalog|domain)}");
    }

    private static Optional<Part> part(TokenCursor code, int at) {
        if (!code.has(at)) {
            return Optional.empty();
        }
        Token token = code.get(at);
        if (isPlaceholderAt(code, at)) {
            return Optional.of(withPlaceholders(code, at, ""));
        }
        return switch (token.kind()) {
            case WORD ->
                code.touches(at, at + 1) && isPlaceholderAt(code, at + 1)
                        ? Optional.of(withPlaceholders(code, at + 1, token.value()))
                        : Optional.of(Part.literal(token.value(), at + 1));
            case QUOTED_NAME -> Optional.of(quoted(token.value(), at + 1));
            case STRING ->
                code.dialect().stringsMayBeNames() ? Optional.of(quoted(token.value(), at + 1)) : Optional.empty();
            case NUMBER, PARAMETER, HOLE, SYMBOL, UNTERMINATED -> Optional.empty();
        };
    }

    /**
     * Parses a name made of adjacent placeholders and words, such as {@code stock_%s_log}. Its first placeholder is at
     * index {@code at}, and {@code prefix} is the text before that.
     */
    private static Part withPlaceholders(TokenCursor code, int at, String prefix) {
        Optional<NamePiece> next = NamePiece.at(code, at);
        String middle = "";
        String suffix = "";
        int pieces = 0;
        int end = at;
        while (next.isPresent() && (pieces == 0 || code.touches(end - 1, end))) {
            middle = suffix.length() > middle.length() ? suffix : middle;
            suffix = next.get().text();
            end = next.get().end();
            pieces++;
            next = NamePiece.at(code, end);
        }
        boolean named = pieces == 1 && code.isKind(at, TokenKind.PARAMETER) && !suffix.isEmpty();
        return named ? Part.literal(suffix, end) : new Part(prefix, middle, suffix, true, end);
    }

    private static Part quoted(String name, int end) {
        int from = firstHole(name);
        if (from < 0) {
            return Part.literal(name, end);
        }
        return new Part(name.substring(0, from), "", name.substring(endOfLastHole(name)), true, end);
    }

    /**
     * Returns the offset in a quoted name of the first part that is filled in at run time, or -1. That is a
     * {@link SqlText#HOLE} or a placeholder such as {@code ${…}}, {@code $(…)}, {@code {0}} or {@code #{…}}.
     */
    private static int firstHole(String name) {
        for (int i = 0; i < name.length(); i++) {
            char c = name.charAt(i);
            if (c == SqlText.HOLE || c == '{') {
                return c == '{' && i > 0 && (name.charAt(i - 1) == '$' || name.charAt(i - 1) == '#') ? i - 1 : i;
            }
            if (c == '$' && name.startsWith("(", i + 1) && name.indexOf(')', i) > 0) {
                return i;
            }
            if (c == '%' && (name.indexOf('%', i + 1) > 0 || isFormat(name, i))) {
                return i;
            }
        }
        return -1;
    }

    private static int endOfLastHole(String name) {
        int last = Math.max(name.lastIndexOf(SqlText.HOLE), Math.max(name.lastIndexOf('}'), name.lastIndexOf('%')));
        if (name.contains("$(")) {
            last = Math.max(last, name.lastIndexOf(')'));
        }
        if (last >= 0 && isFormat(name, last)) {
            return name.toLowerCase(Locale.ROOT).indexOf('s', last) + 1;
        }
        return last < 0 ? name.length() : last + 1;
    }

    /**
     * Whether a {@code String.format} placeholder, {@code %s} or {@code %1$s}, begins at offset {@code at} of the name.
     */
    private static boolean isFormat(String name, int at) {
        return name.startsWith("%s", at) || name.startsWith("%S", at) || name.startsWith("$s", at + 2);
    }

    private static boolean isPlaceholderAt(TokenCursor code, int at) {
        return NamePiece.at(code, at).filter(NamePiece::hasPlaceholder).isPresent();
    }

    private static String lower(String text) {
        return text.toLowerCase(Locale.ROOT);
    }
}
