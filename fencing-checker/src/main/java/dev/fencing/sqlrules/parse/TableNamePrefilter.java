package dev.fencing.sqlrules.parse;

import dev.fencing.sql.SqlText;
import dev.fencing.sql.Verbs;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Rules out most texts without parsing them. A text is irrelevant if it names no declared table, executes no dynamic
 * SQL and has no allowance.
 *
 * <p>It makes one pass over the characters, with one hash lookup per word, however many tables are declared.
 */
public final class TableNamePrefilter {

    /** The words that execute dynamic SQL. */
    public static final List<String> EXECUTING = List.of(
            "exec",
            "execute",
            "prepare",
            "sp_executesql",
            "dblink",
            "dblink_exec",
            "dblink_open",
            "dblink_send_query",
            "cron",
            "dbms_sql",
            "dbms_job",
            "dbms_scheduler",
            "dbms_parallel_execute",
            "gexec");

    /** The words that can start an allowance comment. */
    private static final List<String> ALLOWANCE_PREFIXES = List.of("fencing", "fence", "fenced");

    /** The keywords that precede a table name. A placeholder after one of them may be any table. */
    private static final Set<String> BEFORE_TABLE = Verbs.COMMON_WRITES
            .and("INTO", "FROM", "TABLE", "ONLY", "COPY", "JOIN")
            .lowerCase();

    private final Words relevantWords = new Words();
    private final Words beforeTable = new Words();
    private final List<String> unusualNames = new ArrayList<>();

    private TableNamePrefilter() {}

    /** Creates a filter for these table names, which are in lower case and have no schemas. */
    public static TableNamePrefilter forNames(Set<String> names) {
        TableNamePrefilter prefilter = new TableNamePrefilter();
        Stream.concat(EXECUTING.stream(), ALLOWANCE_PREFIXES.stream()).forEach(prefilter.relevantWords::add);
        BEFORE_TABLE.forEach(prefilter.beforeTable::add);
        for (String name : names) {
            boolean word = !name.isEmpty() && name.chars().allMatch(c -> c < 128 && isWordPart((char) c));
            if (word) {
                prefilter.relevantWords.add(name);
            } else {
                prefilter.unusualNames.add(folded(name));
            }
        }
        return prefilter;
    }

    public boolean mayBeRelevant(String text) {
        return mayBeRelevant(text, false);
    }

    /** {@code isMyBatis} tells that <code>#{…}</code> is a bound value. In other SQL, a template may fill it in. */
    public boolean mayBeRelevant(String text, boolean isMyBatis) {
        int length = text.length();
        int i = 0;
        while (i < length) {
            char c = text.charAt(i);
            if (!isWordPart(c)) {
                // With ${prefix}, #{…}, {0} or %s, part of a name may be missing. With U&"…", it may be escaped.
                boolean hole = c == SqlText.HOLE
                        || (c == '$' && text.startsWith("{", i + 1))
                        || (c == '#' && text.startsWith("{", i + 1) && !(isMyBatis && standsAlone(text, i)))
                        || (c == '%' && i + 1 < length && "sS123456789".indexOf(text.charAt(i + 1)) >= 0)
                        || (c == '&' && i > 0 && (text.charAt(i - 1) == 'U' || text.charAt(i - 1) == 'u'));
                if (hole) {
                    return true;
                }
                i++;
                continue;
            }
            int start = i;
            int hash = 0;
            while (isWordPart(c)) {
                hash = 31 * hash + lower(c);
                c = ++i < length ? text.charAt(i) : ' ';
            }
            if (relevantWords.contains(hash, text, start, i)) {
                return true;
            }
            if (beforeTable.contains(hash, text, start, i) && isFollowedByPlaceholder(text, i)) {
                return true;
            }
        }
        return !unusualNames.isEmpty() && unusualNames.stream().anyMatch(folded(text)::contains);
    }

    /** Outside ASCII, lower case can be longer, as for İ, or depend on the next letter, as for Σ. */
    private static String folded(String text) {
        return text.toLowerCase(Locale.ROOT).toUpperCase(Locale.ROOT);
    }

    /** MySQL's driver pastes a bound number into the text, so <code>orders_#{shard}</code> does name a table. */
    private static boolean standsAlone(String text, int start) {
        int close = start + 2;
        while (close < text.length() && "{}".indexOf(text.charAt(close)) < 0) {
            close++;
        }
        return start > 0
                && separatesValues(text.charAt(start - 1))
                && text.startsWith("}", close)
                && (close + 1 == text.length() || separatesValues(text.charAt(close + 1)));
    }

    private static boolean separatesValues(char c) {
        return Character.isWhitespace(c) || "(),;=<>+-*/|".indexOf(c) >= 0;
    }

    /**
     * Whether the next token after {@code from} starts like a placeholder, such as {@code :table} or {@code %s}, rather
     * than like a table name.
     */
    private static boolean isFollowedByPlaceholder(String text, int from) {
        int i = from;
        while (i < text.length() && Character.isWhitespace(text.charAt(i))) {
            i++;
        }
        return i < text.length() && ":$#@&%?{<".indexOf(text.charAt(i)) >= 0;
    }

    private static int lower(char c) {
        return c < 128 ? (c >= 'A' && c <= 'Z' ? c + 32 : c) : Character.toLowerCase(c);
    }

    private static boolean isWordPart(char c) {
        return (c >= 'a' && c <= 'z')
                || (c >= 'A' && c <= 'Z')
                || (c >= '0' && c <= '9')
                || c == '_'
                || (c >= 128 && c != SqlText.HOLE && Character.isLetterOrDigit(c));
    }

    /** A set of lower-case words that rejects most other words by their hash, without copying them out of the text. */
    private static final class Words {

        private static final int HASH_MASK = (1 << 12) - 1;

        private final boolean[] hashes = new boolean[HASH_MASK + 1];
        private final Set<String> words = new HashSet<>();

        void add(String word) {
            int hash = 0;
            for (int i = 0; i < word.length(); i++) {
                hash = 31 * hash + lower(word.charAt(i));
            }
            hashes[hash & HASH_MASK] = true;
            words.add(word);
        }

        boolean contains(int hash, String text, int start, int end) {
            return hashes[hash & HASH_MASK]
                    && words.contains(text.substring(start, end).toLowerCase(Locale.ROOT));
        }
    }
}
