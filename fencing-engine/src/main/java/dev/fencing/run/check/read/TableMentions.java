package dev.fencing.run.check.read;

import dev.fencing.sql.SqlText;
import dev.fencing.sql.tables.TableName;
import java.util.BitSet;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Searches the texts of the inputs, by their paths, for the names of tables. */
public final class TableMentions {

    private static final Pattern WORD = Pattern.compile("[\\p{L}_][\\p{L}\\p{N}_$]*+");

    /** Annotations that name a table without using it. */
    private static final List<String> ANNOTATIONS =
            List.of("FencedTable", "ClaimTable", "FencedWrite", "UnfencedWriteAllowed", "NonJobWriter", "FencedJob");

    private static final Pattern ANNOTATION =
            Pattern.compile("@(?:[\\w.]{1,200}\\.)?(?:" + String.join("|", ANNOTATIONS) + ")\\s*+\\([^)]{0,2000}+\\)");

    private static final String[] BEFORE_TABLE = {"update", "into", "from", "join", "table"};

    /** The name after one of {@link #BEFORE_TABLE}. */
    private static final Pattern TABLE = Pattern.compile(
            "\\s{1,100}+(?:IF\\s{1,100}+(?:NOT\\s{1,100}+)?EXISTS\\s{1,100}+|ONLY\\s{1,100}+)?"
                    + "[\"`\\[]?(?:\\w{1,100}+[\"`\\]]?\\.[\"`\\[]?)?(\\w{1,100}+)",
            Pattern.CASE_INSENSITIVE);

    private static final Pattern BEFORE_NAME =
            Pattern.compile("(?i)(?:[\"`]|\\b(?:exists|" + String.join("|", BEFORE_TABLE) + ")\\s++)(?:\\w++\\.)?\\z");

    private static final Pattern COMMENT = Pattern.compile("\\s*+(?:--|//|/\\*(?!!)|\\* |# )");

    private TableMentions() {}

    /** Returns the tables that no input mentions, sorted by name. */
    public static Collection<TableName> unseen(Collection<TableName> tables, Map<String, String> texts) {
        TreeSet<TableName> unseen = new TreeSet<>(Comparator.comparing(TableName::toString));
        // Only names that are a single word can be searched for.
        tables.stream().filter(table -> WORD.matcher(table.name()).matches()).forEach(unseen::add);
        Set<String> wanted = new HashSet<>();
        unseen.forEach(table -> wanted.add(joined(table.name())));
        texts.forEach((path, text) -> {
            if (!wordsIn(text, wanted, false).isEmpty()) {
                wanted.removeAll(
                        wordsIn(withoutAnnotations(text), wanted, path.endsWith(".java") || path.endsWith(".kt")));
            }
        });
        unseen.removeIf(table -> !wanted.contains(joined(table.name())));
        return unseen;
    }

    /** Whether SQL has a table's exact name as a word, outside the lines that are comments. */
    static boolean isInSql(TableName table, String sql) {
        return occurs("(?i)\\b" + Pattern.quote(table.name()) + "\\b", sql);
    }

    /** The same for other text, where it must stand as a table does, be a whole value, or be a constant. */
    static boolean isInText(TableName table, String text) {
        String name = Pattern.quote(table.name());
        String inStatement = "\\b(?:" + String.join("|", BEFORE_TABLE) + ")\\s++[\\w.\"`\\[\\]\\\\]*\\b" + name + "\\b";
        String asValue = "[\"'`.=:] ?" + name + "(?:[\"'`\\\\]|$)";
        String asConstant = "\\b" + Pattern.quote(table.name().toUpperCase(Locale.ROOT)) + "\\b";
        return occurs("(?m)(?i:" + inStatement + "|" + asValue + ")|" + asConstant, withoutAnnotations(text));
    }

    private static boolean occurs(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .anyMatch(found -> !isInCommentLine(text, found.start()));
    }

    private static boolean isInCommentLine(String text, int at) {
        int start = at;
        while (start > 0 && text.charAt(start - 1) != '\n') {
            start--;
        }
        return COMMENT.matcher(text).region(start, text.length()).lookingAt();
    }

    private static String withoutAnnotations(String text) {
        return text.indexOf('@') < 0 || ANNOTATIONS.stream().noneMatch(text::contains)
                ? text
                : SqlText.of(text).replace(ANNOTATION, "").text();
    }

    /** Returns the wanted words that occur in a text. Only a word of a wanted length is copied. */
    private static Set<String> wordsIn(String text, Set<String> wanted, boolean inCode) {
        BitSet lengths = new BitSet();
        wanted.forEach(word -> lengths.set(word.length()));
        Set<String> found = new HashSet<>();
        int start = 0;
        int letters = 0;
        boolean done = wanted.isEmpty();
        for (int at = 0; at <= text.length() && !done; at++) {
            char c = at < text.length() ? text.charAt(at) : ' ';
            // Testing ASCII directly is faster, and this loop sees every character of a project.
            boolean letter = c < 128 ? (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') : Character.isLetterOrDigit(c);
            if (letter || (at > start && ((c >= '0' && c <= '9') || c == '$'))) {
                letters++;
            } else if (c != '_') {
                if (letters > 0 && lengths.get(letters)) {
                    String word = joined(text.substring(start, at));
                    done = wanted.contains(word)
                            && (!inCode || namesTable(text, start, at))
                            && found.add(word)
                            && found.size() == wanted.size();
                }
                start = at + 1;
                letters = 0;
            }
        }
        return found;
    }

    /** In code, a word is more likely a class or a variable, unless it looks like a table or stands where one does. */
    private static boolean namesTable(String text, int start, int end) {
        String word = text.substring(start, end);
        return word.contains("_")
                || word.equals(word.toUpperCase(Locale.ROOT))
                || BEFORE_NAME
                        .matcher(text.substring(Math.max(0, start - 200), start))
                        .find();
    }

    /** Normalises a name, so that the class ReportLine matches the table report_line. */
    private static String joined(String name) {
        return name.replace("_", "").toLowerCase(Locale.ROOT);
    }

    /** Returns the sorted names that the inputs use as tables, from which a correction is suggested. */
    public static Set<String> tables(Map<String, String> texts) {
        return texts.values().parallelStream()
                .flatMap(text -> tablesIn(withoutAnnotations(text)).stream())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static Set<String> tablesIn(String text) {
        Set<String> tables = new HashSet<>();
        Matcher table = TABLE.matcher(text);
        int start = 0;
        for (int at = 0, length = text.length(); at < length; at++) {
            char c = text.charAt(at);
            if ((c < 'a' || c > 'z') && (c < 'A' || c > 'Z') && c != '_') {
                if (at > start
                        && c <= ' '
                        && precedesTable(text, start, at)
                        && table.region(at, length).lookingAt()) {
                    tables.add(table.group(1).toLowerCase(Locale.ROOT));
                }
                start = at + 1;
            }
        }
        return tables;
    }

    private static boolean precedesTable(String text, int start, int end) {
        for (String word : BEFORE_TABLE) {
            if (word.length() == end - start && text.regionMatches(true, start, word, 0, word.length())) {
                return true;
            }
        }
        return false;
    }
}
