package dev.fencing.runtime;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * SQL with named parameters, converted to JDBC's positional form.
 *
 * <p>A parameter is {@code :letters} outside strings, quoted names, comments, dollar quotes and {@code ::} casts. A
 * bare {@code ?} and a backslash before a quote are rejected, because databases parse them differently.
 *
 * @param text the SQL with {@code ?} for each parameter
 * @param names the parameter names, in order
 */
record NamedSql(String text, List<String> names) {

    static NamedSql parse(String sql) {
        return new Reader(sql).read();
    }

    boolean uses(String name) {
        return names.contains(name);
    }

    Set<String> nameSet() {
        return Set.copyOf(names);
    }

    /** Parses the SQL in one pass. */
    private static final class Reader {
        private final String sql;
        private final StringBuilder text = new StringBuilder();
        private final List<String> names = new ArrayList<>();
        private int at;

        Reader(String sql) {
            this.sql = sql;
        }

        NamedSql read() {
            while (at < sql.length()) {
                char c = sql.charAt(at);
                switch (c) {
                    case '\'', '"', '`' -> copyThrough(endOfQuoted(c));
                    case '-' -> copyThrough(looksAt("--") ? endOf("\n", 2) : at + 1);
                    case '/' -> copyThrough(looksAt("/*") ? endOf("*/", 2) : at + 1);
                    case '$' -> copyThrough(endOfDollarQuoted());
                    case '?' -> placeholder();
                    case ':' -> colon();
                    default -> copyThrough(Character.isJavaIdentifierStart(c) ? endOfName(at) : at + 1);
                }
            }
            return new NamedSql(text.toString(), List.copyOf(names));
        }

        private void copyThrough(int end) {
            text.append(sql, at, end);
            at = end;
        }

        private boolean looksAt(String what) {
            return sql.startsWith(what, at);
        }

        /** A doubled quote is parsed as the end of one string and the start of another, with the same result. */
        private int endOfQuoted(char quote) {
            for (int i = at + 1; i < sql.length(); i++) {
                char c = sql.charAt(i);
                if (c == '\\' && i + 1 < sql.length() && sql.charAt(i + 1) == quote) {
                    throw refused("A backslash before a quote is not portable (pass the value as a parameter)");
                }
                if (c == quote) {
                    return i + 1;
                }
            }
            throw refused("Unterminated " + quote);
        }

        private int endOf(String terminator, int skip) {
            int end = sql.indexOf(terminator, at + skip);
            return end < 0 ? sql.length() : end + terminator.length();
        }

        private int endOfDollarQuoted() {
            int tagEnd = sql.indexOf('$', at + 1);
            if (tagEnd < 0) {
                return at + 1;
            }
            String tag = sql.substring(at, tagEnd + 1);
            boolean isTag = tag.chars().skip(1).allMatch(Character::isJavaIdentifierPart);
            return isTag ? endOf(tag, tag.length()) : at + 1;
        }

        private int endOfName(int start) {
            int end = start + 1;
            while (end < sql.length() && Character.isJavaIdentifierPart(sql.charAt(end))) {
                end++;
            }
            return end;
        }

        private void placeholder() {
            if (!looksAt("??")) {
                throw refused("Positional ? is not supported (write :name, or ?? in an operator)");
            }
            copyThrough(at + 2);
        }

        private void colon() {
            if (looksAt("::") || looksAt(":=")) {
                copyThrough(at + 2);
                return;
            }
            int start = at + 1;
            if (start < sql.length() && Character.isJavaIdentifierStart(sql.charAt(start))) {
                int end = endOfName(start);
                names.add(sql.substring(start, end));
                text.append('?');
                at = end;
            } else {
                copyThrough(start);
            }
        }

        private IllegalArgumentException refused(String why) {
            return new IllegalArgumentException(why + ", at offset " + at + " of: " + sql);
        }
    }
}
