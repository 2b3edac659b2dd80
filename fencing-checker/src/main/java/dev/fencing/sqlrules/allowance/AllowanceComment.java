package dev.fencing.sqlrules.allowance;

import dev.fencing.sql.SqlText;
import dev.fencing.sql.syntax.lex.Characters;
import dev.fencing.sql.tables.Declarations;
import dev.fencing.sql.tables.TableName;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An allowance in a comment: {@code -- fencing:allow inventory until 2027-03-31 because …}, or {@code allow-file} at
 * the top of a file.
 *
 * @param start the offset of the comment, including its delimiter
 * @param end the offset after the comment
 * @param wholeFile whether it applies to the whole file
 * @param misspelling the keyword as written, if it only resembles {@code fencing:allow}
 */
public record AllowanceComment(
        int start, int end, boolean wholeFile, AllowanceTerms terms, Optional<String> misspelling) {

    private static final Pattern KEYWORD = Pattern.compile(
            "(fenc[a-z]*)([ \\t]*[:=-][ \\t]*)(al[a-z]*(?:-[a-z]+)?)(?![a-z-])", Pattern.CASE_INSENSITIVE);

    private static final Pattern UNTIL = Pattern.compile("\\buntil\\b[ \\t]*(\\S*)", Pattern.CASE_INSENSITIVE);

    private static final Pattern BECAUSE = Pattern.compile("\\bbecause\\b", Pattern.CASE_INSENSITIVE);

    /** Returns all allowance comments in order, including misspelt ones and those in routine bodies. */
    public static List<AllowanceComment> in(SqlText sql) {
        String text = sql.text();
        List<AllowanceComment> found = new ArrayList<>();
        Matcher keyword = KEYWORD.matcher(text);
        int from = 0;
        while (find(keyword, text, from)) {
            from = keyword.end();
            int commentStart = commentStart(text, keyword.start());
            if (commentStart >= 0) {
                boolean block = text.startsWith("/*", commentStart);
                int close = block ? text.indexOf("*/", from) : Characters.endOfLine(text, from, text.length());
                int end = close < 0 ? text.length() : block ? close + 2 : close;
                SqlText rest = sql.slice(from, close < 0 ? text.length() : close);
                found.add(parse(commentStart, end, keyword.group(1), keyword.group(2), keyword.group(3), rest));
                from = end;
            }
        }
        return found;
    }

    /** Returns why the comment is invalid, as a sentence without its full stop; nothing if it is valid. */
    public Optional<String> problem(Declarations declarations, LocalDate today) {
        return misspelling
                .map(written -> "\"" + written + "\" is misspelt")
                .or(() -> terms.defect(declarations, today).map(defect -> AllowanceMessages.forComment(terms, defect)));
    }

    /** Whether {@code fencing:allow} is misspelt, or the date after {@code until} cannot be parsed. */
    boolean isMalformed() {
        return misspelling.isPresent() || terms.hasInvalidDate();
    }

    /**
     * Does the same as {@link Matcher#find(int)}, but tries the pattern only where {@code fenc} occurs. The JDK's
     * search is slow for a pattern that ignores case.
     */
    private static boolean find(Matcher keyword, String text, int from) {
        for (int at = from, length = text.length(); at < length; at++) {
            char c = text.charAt(at);
            if ((c == 'f' || c == 'F')
                    && text.regionMatches(true, at, "fenc", 0, 4)
                    && keyword.region(at, text.length()).lookingAt()) {
                return true;
            }
        }
        return false;
    }

    private static AllowanceComment parse(
            int start, int end, String prefix, String separator, String verb, SqlText terms) {
        // Text that is pasted from a web page or a chat may have no-break spaces.
        String rest = terms.text().replace('\u00A0', ' ');
        boolean file = verb.equalsIgnoreCase("allow-file");
        Matcher because = BECAUSE.matcher(rest);
        boolean hasReason = because.find();
        String reason = hasReason ? terms.shown(because.end(), rest.length()).strip() : "";
        String beforeReason = hasReason ? rest.substring(0, because.start()) : rest;
        Optional<String> date = Optional.empty();
        Matcher until = UNTIL.matcher(beforeReason);
        String tables = beforeReason;
        if (until.find()) {
            tables = beforeReason.substring(0, until.start());
            date = Optional.of(until.group(1));
        }
        boolean speltCorrectly = prefix.equalsIgnoreCase("fencing")
                && separator.strip().equals(":")
                && (file || verb.equalsIgnoreCase("allow"));
        return new AllowanceComment(
                start,
                end,
                file,
                new AllowanceTerms(tableNames(tables), reason, date),
                speltCorrectly ? Optional.empty() : Optional.of(prefix + separator + verb));
    }

    /**
     * Parses the comma-separated table names of an allowance. Only the first word of each item counts, so that a reason
     * that lacks its {@code because} is not taken for a table name.
     */
    private static List<TableName> tableNames(String list) {
        List<TableName> names = new ArrayList<>();
        for (String part : list.split(",", -1)) {
            String name = part.strip();
            int space = name.indexOf(' ');
            name = (space < 0 ? name : name.substring(0, space)).replaceAll("[\"`\\[\\]]", "");
            int dot = name.lastIndexOf('.');
            if (!name.isEmpty() && dot != name.length() - 1) {
                String table = name.substring(dot + 1).toLowerCase(Locale.ROOT);
                String schema = dot < 0 ? "" : name.substring(name.lastIndexOf('.', dot - 1) + 1, dot);
                names.add(schema.isEmpty() ? TableName.of(table) : TableName.of(schema, table));
            }
        }
        return names;
    }

    /** Returns the offset of the comment delimiter directly before {@code at}, or -1 if there is none. */
    private static int commentStart(String text, int at) {
        int i = at;
        while (i > 0 && " \t\u00A0".indexOf(text.charAt(i - 1)) >= 0) {
            i--;
        }
        if (i >= 2 && text.charAt(i - 1) == '*') {
            int star = i;
            while (star > 0 && text.charAt(star - 1) == '*') {
                star--;
            }
            return star > 0 && text.charAt(star - 1) == '/' ? star - 1 : -1;
        }
        if (i >= 1 && text.charAt(i - 1) == '#') {
            return i - 1;
        }
        int dash = i;
        while (dash > 0 && text.charAt(dash - 1) == '-') {
            dash--;
        }
        return i - dash >= 2 ? dash : -1;
    }
}
