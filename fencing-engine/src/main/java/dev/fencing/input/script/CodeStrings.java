package dev.fencing.input.script;

import dev.fencing.input.format.DialectChoice;
import dev.fencing.input.format.LineComments;
import dev.fencing.input.format.StatementText;
import dev.fencing.input.format.TextFile;
import dev.fencing.java.values.strings.JavaLiteral;
import dev.fencing.sql.SqlSource;
import dev.fencing.sql.SqlText;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds SQL in the string literals of languages for which there is no parser here, such as Kotlin and Python.
 * Interpolated variables become placeholders, and concatenated literals are joined into one string.
 */
public final class CodeStrings {

    /**
     * Matches an interpolated variable without braces, such as {@code $sku}, which is rewritten to <code>${sku}</code>.
     */
    private static final Pattern VARIABLE = Pattern.compile("\\$([A-Za-z_]\\w*+)(?!\\$)");

    /** Matches {@code %s} and {@code %(sku)s}, the parameter markers of Python's database drivers. */
    private static final Pattern PYTHON_PARAMETER = Pattern.compile("%(?:\\((\\w++)\\))?s\\b");

    private static final Pattern MARGIN = Pattern.compile("(?m)^\\s*+\\|");
    private static final Pattern TRIM_MARGIN_CALL = Pattern.compile("\\s*+\\.(?:strip|trim)Margin\\b");

    /**
     * Matches a {@code +} that continues a string concatenation, and what follows it: either the prefix of the next
     * literal (the {@code f} of Python's {@code f"…"}) or a variable name, which is captured as group 1.
     */
    private static final Pattern CONCATENATION =
            Pattern.compile("\\s*+\\+\\s*+(?:[A-Za-z]{1,4}+(?=[\"'])|([A-Za-z_][\\w.]*+)(?!\\s*+[(\\[{]))?");

    private static final Pattern ADJACENT = Pattern.compile("[\\s\\\\]*+(?:[A-Za-z]{1,2}+(?=[\"']))?");

    private final String code;
    private final boolean isScript;
    private int at;

    private CodeStrings(String code, boolean isScript) {
        this.code = code;
        this.isScript = isScript;
    }

    /**
     * Returns the statements in a file's strings, each with the comments above it.
     *
     * @param isScript true for Python's syntax, with {@code #} comments and concatenation of adjacent strings; false
     *     for Kotlin's, with {@code //} comments
     */
    public static List<SqlSource> statements(TextFile file, boolean isScript, DialectChoice dialects) {
        return matching(file, isScript, dialects, text -> StatementText.isWrite(text, dialects, file.path()));
    }

    /**
     * Returns the string literals in a file that pass the test {@code wanted}, each with the comment lines above it.
     */
    public static List<SqlSource> matching(
            TextFile file, boolean isScript, DialectChoice dialects, Predicate<SqlText> wanted) {
        CodeStrings strings = new CodeStrings(file.text(), isScript);
        List<SqlSource> statements = new ArrayList<>();
        while (strings.at < file.text().length()) {
            int start = strings.at;
            strings.next().filter(wanted).ifPresent(text -> {
                SqlText commented = SqlText.concat(LineComments.before(file.text(), start, strings.comment()), text);
                statements.add(new SqlSource(file.path(), commented, dialects.of(file.path(), text)));
            });
        }
        return statements;
    }

    private String comment() {
        return isScript ? "#" : "//";
    }

    /**
     * Advances past one string literal, comment or other character. Returns the text of a string literal, joined with
     * anything concatenated to it, and empty in the other cases.
     */
    private Optional<SqlText> next() {
        if (code.startsWith(comment(), at)) {
            at = after("\n", at);
        } else if (!isScript && code.startsWith("/*", at)) {
            at = after("*/", at);
        } else {
            Optional<SqlText> first = string();
            if (first.isEmpty()) {
                at++;
            }
            return first.map(this::joined);
        }
        return Optional.empty();
    }

    private int after(String mark, int from) {
        int found = code.indexOf(mark, from);
        return found < 0 ? code.length() : found + mark.length();
    }

    /**
     * Advances past the string literal at the current position and returns its text, or returns empty if there is none.
     */
    private Optional<SqlText> string() {
        char quote = at < code.length() ? code.charAt(at) : ' ';
        if (quote != '"' && quote != '\'') {
            return Optional.empty();
        }
        String tripleQuote = String.valueOf(quote).repeat(3);
        if (code.startsWith(tripleQuote, at)) {
            int from = at + tripleQuote.length();
            at = after(tripleQuote, from);
            int to = Math.max(from, at - tripleQuote.length());
            SqlText text =
                    SqlText.builder().append(code.substring(from, to), from).build();
            return Optional.of(
                    TRIM_MARGIN_CALL.matcher(code).region(at, code.length()).lookingAt()
                            ? text.replace(MARGIN, " ")
                            : text);
        }
        // Only triple-quoted strings span lines. A quote that is not closed on its line, such as an apostrophe, starts
        // no string.
        Optional<JavaLiteral> literal = JavaLiteral.at(code, at)
                .filter(found -> code.substring(at, found.end()).indexOf('\n') < 0);
        literal.ifPresent(found -> at = found.end());
        return literal.map(JavaLiteral::text);
    }

    /**
     * Joins a string literal with the literals and variables that are concatenated to it: {@code "DELETE FROM " +
     * table} gives {@code DELETE FROM ${table}}.
     */
    private SqlText joined(SqlText first) {
        SqlText.Builder all = SqlText.builder().append(first);
        boolean continues = true;
        while (continues) {
            int from = at;
            Matcher plus = CONCATENATION.matcher(code).region(at, code.length());
            Matcher adjacent = ADJACENT.matcher(code).region(at, code.length());
            boolean added = plus.lookingAt();
            if (added) {
                at = plus.end();
            } else if (isScript && adjacent.lookingAt()) {
                at = adjacent.end();
            }
            Optional<SqlText> other = added || isScript ? string() : Optional.empty();
            if (other.isPresent()) {
                all.append(other.get());
            } else if (added) {
                all.appendAt("${" + (plus.group(1) == null ? "value" : plus.group(1)) + "}", from);
                continues = plus.group(1) != null;
            } else {
                at = from;
                continues = false;
            }
        }
        SqlText text = all.build().replace(VARIABLE, match -> Optional.of("${" + match.group(1) + "}"));
        return isScript
                ? text.replace(
                        PYTHON_PARAMETER, match -> Optional.of(match.group(1) == null ? "?" : ":" + match.group(1)))
                : text;
    }
}
