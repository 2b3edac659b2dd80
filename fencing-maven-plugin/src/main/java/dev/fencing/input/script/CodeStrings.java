package dev.fencing.input.script;

import dev.fencing.input.format.DialectChoice;
import dev.fencing.input.format.LineComments;
import dev.fencing.input.format.StatementText;
import dev.fencing.input.format.TextFile;
import dev.fencing.sql.SqlSource;
import dev.fencing.sql.SqlText;
import dev.fencing.text.JavaLiteral;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the SQL in the strings of code that nothing here reads as a whole, as in Kotlin and Python. What such a string
 * takes from variables is a placeholder, and strings that are joined are one.
 */
public final class CodeStrings {

    /** {@code $sku}, which is the same as <code>${sku}</code>. */
    private static final Pattern VARIABLE = Pattern.compile("\\$([A-Za-z_]\\w*+)(?!\\$)");

    /** {@code %s} and {@code %(sku)s}, which drivers of Python take for parameters. */
    private static final Pattern FORMATTED = Pattern.compile("%(?:\\((\\w++)\\))?s\\b");

    private static final Pattern MARGIN = Pattern.compile("(?m)^\\s*+\\|");
    private static final Pattern WITHOUT_MARGIN = Pattern.compile("\\s*+\\.(?:strip|trim)Margin\\b");

    /** What is in front of the quotes of the next string, or the variable that stands in its place. */
    private static final Pattern JOINED =
            Pattern.compile("\\s*+\\+\\s*+(?:[A-Za-z]{1,4}+(?=[\"'])|([A-Za-z_][\\w.]*+)(?!\\s*+[(\\[{]))?");

    private static final Pattern BESIDE = Pattern.compile("[\\s\\\\]*+(?:[A-Za-z]{1,2}+(?=[\"']))?");

    private final String code;
    private final boolean isScript;
    private int at;

    private CodeStrings(String code, boolean isScript) {
        this.code = code;
        this.isScript = isScript;
    }

    /**
     * The statements in the strings of a file, each with what is said in the lines above it.
     *
     * @param isScript whether comments begin with {@code #} and strings that stand side by side are joined, as in
     *     Python, rather than with {@code //}, as in Kotlin
     */
    public static List<SqlSource> statements(TextFile file, boolean isScript, DialectChoice dialects) {
        return matching(file, isScript, dialects, text -> StatementText.isOne(text, dialects, file.path()));
    }

    /** Returns the strings that a predicate accepts. */
    public static List<SqlSource> matching(
            TextFile file, boolean isScript, DialectChoice dialects, Predicate<SqlText> wanted) {
        CodeStrings strings = new CodeStrings(file.text(), isScript);
        List<SqlSource> statements = new ArrayList<>();
        while (strings.at < file.text().length()) {
            int start = strings.at;
            strings.next().filter(wanted).ifPresent(text -> {
                SqlText commented = SqlText.builder()
                        .append(LineComments.before(file.text(), start, strings.comment()))
                        .append(text)
                        .build();
                statements.add(new SqlSource(file.path(), commented, dialects.of(file.path(), text)));
            });
        }
        return statements;
    }

    private String comment() {
        return isScript ? "#" : "//";
    }

    /** Goes on by one string, one comment or one other character. */
    private Optional<SqlText> next() {
        if (code.startsWith(comment(), at)) {
            at = behind("\n", at);
        } else if (!isScript && code.startsWith("/*", at)) {
            at = behind("*/", at);
        } else {
            Optional<SqlText> first = string();
            if (first.isEmpty()) {
                at++;
            }
            return first.map(this::joined);
        }
        return Optional.empty();
    }

    private int behind(String mark, int from) {
        int found = code.indexOf(mark, from);
        return found < 0 ? code.length() : found + mark.length();
    }

    /** The string that begins here, which is passed; empty if none does. */
    private Optional<SqlText> string() {
        char quote = at < code.length() ? code.charAt(at) : ' ';
        if (quote != '"' && quote != '\'') {
            return Optional.empty();
        }
        String three = String.valueOf(quote).repeat(3);
        if (code.startsWith(three, at)) {
            int from = at + three.length();
            at = behind(three, from);
            int to = Math.max(from, at - three.length());
            SqlText text =
                    SqlText.builder().append(code.substring(from, to), from).build();
            return Optional.of(
                    WITHOUT_MARGIN.matcher(code).region(at, code.length()).lookingAt()
                            ? text.replace(MARGIN, " ")
                            : text);
        }
        // An apostrophe may stand alone, but no such string goes on in the next line.
        Optional<JavaLiteral> literal = JavaLiteral.at(code, at)
                .filter(found -> code.substring(at, found.end()).indexOf('\n') < 0);
        literal.ifPresent(found -> at = found.end());
        return literal.map(JavaLiteral::text);
    }

    /** A string with those that are joined to it. */
    private SqlText joined(SqlText first) {
        SqlText.Builder all = SqlText.builder().append(first);
        boolean goesOn = true;
        while (goesOn) {
            int from = at;
            Matcher plus = JOINED.matcher(code).region(at, code.length());
            Matcher beside = BESIDE.matcher(code).region(at, code.length());
            boolean added = plus.lookingAt();
            if (added) {
                at = plus.end();
            } else if (isScript && beside.lookingAt()) {
                at = beside.end();
            }
            Optional<SqlText> other = added || isScript ? string() : Optional.empty();
            if (other.isPresent()) {
                all.append(other.get());
            } else if (added) {
                all.appendAt("${" + (plus.group(1) == null ? "value" : plus.group(1)) + "}", from);
                goesOn = plus.group(1) != null;
            } else {
                at = from;
                goesOn = false;
            }
        }
        SqlText text = all.build().replace(VARIABLE, match -> Optional.of("${" + match.group(1) + "}"));
        return isScript
                ? text.replace(FORMATTED, match -> Optional.of(match.group(1) == null ? "?" : ":" + match.group(1)))
                : text;
    }
}
