package dev.fencing.java.values.strings;

import dev.fencing.java.values.strings.TextExpression.Choice;
import dev.fencing.java.values.strings.TextExpression.Constant;
import dev.fencing.java.values.strings.TextExpression.Joined;
import dev.fencing.java.values.strings.TextExpression.Literal;
import dev.fencing.sql.SqlText;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Evaluates {@code String.format}, {@code MessageFormat.format} and {@code String.replace} on string expressions. */
public final class Formats {

    private static final Pattern PERCENT =
            Pattern.compile("%(?:(\\d+)\\$)?[-#+ 0,(<]*\\d*(?:\\.\\d+)?(?:[tT])?([a-zA-Z%])");
    private static final Pattern BRACES = Pattern.compile("\\{(\\d+)(?:,[^{}]*)?\\}|'(?:[^']*)'");

    private static final Pattern PLACEHOLDERS = Pattern.compile("'[^']*'|\\?|\\{(\\d{1,4})\\}");

    private static final Pattern LAST_WORD = Pattern.compile("(?<!\\S)\\S++\\s*+$");

    private Formats() {}

    /** Evaluates {@code String.format(format, arguments)}. A missing argument becomes a hole. */
    public static TextExpression format(TextExpression format, List<TextExpression> arguments, int source) {

        return replaceAll(format, PERCENT, source, (match, next) -> switch (match.group(2)) {
            case "%" -> TextExpression.literal("%", source);
            case "n" -> TextExpression.literal("\n", source);
            default -> {
                int index = match.group(1) == null ? next[0]++ : Integer.parseInt(match.group(1)) - 1;
                // A precision truncates a string and "<" repeats the previous argument; neither is modelled.
                yield argument(arguments, index, source)
                        .then(
                                match.group().matches(".*(<.*|\\.\\d+[sS])")
                                        ? new TextExpression.Incomplete()
                                        : new TextExpression.Nothing());
            }
        });
    }

    /** Evaluates {@code MessageFormat.format(pattern, arguments)}. */
    public static TextExpression message(TextExpression pattern, List<TextExpression> arguments, int source) {
        return replaceAll(pattern, BRACES, source, (match, next) -> {
            if (match.group(1) != null) {
                return argument(arguments, Integer.parseInt(match.group(1)), source);
            }
            String quoted = match.group();
            return TextExpression.literal(
                    quoted.length() == 2 ? "'" : quoted.substring(1, quoted.length() - 1), source);
        });
    }

    /**
     * Substitutes arguments into an SQL template: {@code ?} takes the next argument, and {@code {0}} the numbered one.
     */
    public static TextExpression filled(TextExpression text, List<TextExpression> arguments, int source) {

        return replaceAll(text, PLACEHOLDERS, source, (match, next) -> {
            if (match.group().startsWith("'")) {
                return TextExpression.literal(match.group(), source);
            }
            int index = match.group(1) == null ? next[0]++ : Integer.parseInt(match.group(1));
            return argument(arguments, index, source);
        });
    }

    /** Evaluates {@code text.replace(target, replacement)}. */
    public static TextExpression replace(TextExpression text, String target, TextExpression replacement, int source) {
        return target.isEmpty()
                ? TextExpression.hole(source)
                : replaceAll(text, Pattern.compile(Pattern.quote(target)), source, (match, next) -> replacement);
    }

    /** Returns the text with a hole in place of its last word. */
    public static TextExpression withUnknownEnd(TextExpression text, int source) {
        return replaceAll(text, LAST_WORD, source, (match, next) -> TextExpression.hole(source));
    }

    private static TextExpression argument(List<TextExpression> arguments, int index, int source) {
        return index >= 0 && index < arguments.size() ? arguments.get(index) : TextExpression.hole(source);
    }

    private interface Replacement {
        /** Returns the replacement for a match. {@code next[0]} is the index of the next unnumbered argument. */
        TextExpression of(Matcher match, int[] next);
    }

    /**
     * Replaces each match of a pattern. Anything but a literal or constant is expanded first, so matches may span
     * pieces.
     */
    private static TextExpression replaceAll(
            TextExpression text, Pattern pattern, int source, Replacement replacement) {
        if (text instanceof Literal literal) {
            return inLiteral(literal.text(), pattern, replacement);
        }
        if (text instanceof Constant constant) {
            TextExpression inside = replaceAll(constant.value(), pattern, source, replacement);
            return new Constant(constant.name(), constant.use(), inside, constant.here());
        }
        Expansion.Values all = Expansion.all(text);
        Optional<TextExpression> replaced = all.alternatives().stream()
                .map(one -> inLiteral(one.atUse(), pattern, replacement))
                .reduce(Choice::new);
        return replaced.orElse(TextExpression.hole(source))
                .then(all.complete() ? new TextExpression.Nothing() : new TextExpression.Incomplete());
    }

    private static TextExpression inLiteral(SqlText text, Pattern pattern, Replacement replacement) {
        Matcher match = pattern.matcher(text.text());
        TextExpression result = new TextExpression.Nothing();
        int from = 0;
        int[] next = {0};
        while (match.find()) {
            result = result.then(new Literal(text.slice(from, match.start()))).then(replacement.of(match, next));
            from = match.end();
        }
        return from == 0 ? new Literal(text) : new Joined(result, new Literal(text.slice(from, text.length())));
    }
}
