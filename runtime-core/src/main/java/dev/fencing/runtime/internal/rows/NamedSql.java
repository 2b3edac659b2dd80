package dev.fencing.runtime.internal.rows;

import java.util.ArrayList;
import java.util.List;

/**
 * SQL with named parameters, converted to JDBC's positional form.
 *
 * <p>A parameter is {@code :letters} outside strings, quoted names, comments, dollar quotes and {@code ::} casts. A
 * bare {@code ?} and a backslash before a quote are rejected, because databases parse them differently.
 *
 * @param text the SQL with {@code ?} for each parameter
 * @param names the parameter names, in order
 */
public record NamedSql(String text, List<String> names) {

    /** The parameters that are bound from the token. */
    public static final String EPOCH = "epoch";

    public static final String JOB = "job";

    /** The parameter that numbers the writes of one claim. */
    public static final String SEQUENCE = "seq";

    public static NamedSql parse(String sql) {
        return new Parser(sql).parse();
    }

    public boolean uses(String name) {
        return names.contains(name);
    }

    /** Parses the SQL in one pass. */
    private static final class Parser {
        private final String sql;
        private final StringBuilder text = new StringBuilder();
        private final List<String> names = new ArrayList<>();
        private int offset;

        Parser(String sql) {
            this.sql = sql;
        }

        NamedSql parse() {
            while (offset < sql.length()) {
                char c = sql.charAt(offset);
                switch (c) {
                    case '\'', '"', '`' -> copyThrough(endOfQuoted(c));
                    case '-' -> copyThrough(startsWith("--") ? endOf("\n", 2) : offset + 1);
                    case '/' -> copyThrough(startsWith("/*") ? endOf("*/", 2) : offset + 1);
                    case '$' -> copyThrough(endOfDollarQuoted());
                    case '?' -> placeholder();
                    case ':' -> colon();
                    default -> copyThrough(Character.isJavaIdentifierStart(c) ? endOfName(offset) : offset + 1);
                }
            }
            return new NamedSql(text.toString(), List.copyOf(names));
        }

        private void copyThrough(int end) {
            text.append(sql, offset, end);
            offset = end;
        }

        private boolean startsWith(String what) {
            return sql.startsWith(what, offset);
        }

        /**
         * Returns the offset after the closing quote. {@code 'it''s'} is read as two adjacent strings, which skips the
         * same characters.
         */
        private int endOfQuoted(char quote) {
            for (int i = offset + 1; i < sql.length(); i++) {
                char c = sql.charAt(i);
                if (c == '\\' && i + 1 < sql.length() && sql.charAt(i + 1) == quote) {
                    throw syntaxError("A backslash before a quote is not portable (pass the value as a parameter)");
                }
                if (c == quote) {
                    return i + 1;
                }
            }
            throw syntaxError("Unterminated " + quote);
        }

        private int endOf(String terminator, int skip) {
            int end = sql.indexOf(terminator, offset + skip);
            return end < 0 ? sql.length() : end + terminator.length();
        }

        private int endOfDollarQuoted() {
            int tagEnd = sql.indexOf('$', offset + 1);
            if (tagEnd < 0) {
                return offset + 1;
            }
            String tag = sql.substring(offset, tagEnd + 1);
            boolean isTag = tag.chars().skip(1).allMatch(Character::isJavaIdentifierPart);
            return isTag ? endOf(tag, tag.length()) : offset + 1;
        }

        private int endOfName(int start) {
            int end = start + 1;
            while (end < sql.length() && Character.isJavaIdentifierPart(sql.charAt(end))) {
                end++;
            }
            return end;
        }

        private void placeholder() {
            if (!startsWith("??")) {
                throw syntaxError("Positional ? is not supported (write :name, or ?? in an operator)");
            }
            copyThrough(offset + 2);
        }

        private void colon() {
            if (startsWith("::") || startsWith(":=")) {
                copyThrough(offset + 2);
                return;
            }
            int start = offset + 1;
            if (start < sql.length() && Character.isJavaIdentifierStart(sql.charAt(start))) {
                int end = endOfName(start);
                names.add(sql.substring(start, end));
                text.append('?');
                offset = end;
            } else {
                copyThrough(start);
            }
        }

        private IllegalArgumentException syntaxError(String problem) {
            return new IllegalArgumentException(problem + ", at offset " + offset + " of: " + sql);
        }
    }
}
