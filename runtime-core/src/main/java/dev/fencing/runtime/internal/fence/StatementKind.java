package dev.fencing.runtime.internal.fence;

import java.util.List;
import java.util.Set;

/**
 * What a piece of SQL may do to its transaction, judged by its words alone. In doubt it gets the kind that is checked
 * more: a read that is taken for a write only costs a claim check.
 */
public enum StatementKind {
    /** A query that calls only built-in functions and takes no lock. */
    READ,
    /** Changes a setting. It may have to come first in its transaction, as SET TRANSACTION does. */
    SETTING,
    /** A query that may write or lock, as through a function or FOR UPDATE. */
    QUERY,
    WRITE,
    BEGIN,
    COMMIT,
    ROLLBACK,
    /** DDL, a procedure call, several statements, or anything else. On MySQL and H2, it may commit by itself. */
    OTHER,
    /** As {@link #OTHER}, with a word that may commit on every database. */
    SCRIPT;

    private static final Set<String> QUERIES = Set.of("select", "with", "values", "table", "show");
    private static final Set<String> COMMITS = Set.of("commit", "end");
    private static final Set<String> WRITES =
            Set.of("insert", "update", "delete", "merge", "replace", "savepoint", "release");

    /** The words by which a query writes or locks. */
    private static final Set<String> WRITING_WORDS = Set.of("insert", "update", "delete", "merge", "into", "share");

    /** Keywords, types and built-in functions that may precede a parenthesis without calling the user's code. */
    private static final Set<String> HARMLESS_CALLS = Set.of("""
            select from join on using where and or not in exists any all some as by having union intersect except values
            when then else case between like distinct over filter group lateral row array limit offset materialized
            char varchar numeric decimal timestamp time date cast convert extract coalesce nullif if ifnull greatest least
            count sum min max avg abs round floor ceil mod row_number rank dense_rank lag lead string_agg array_agg
            group_concat lower upper length char_length trim concat concat_ws substr substring replace left right locate
            position find_in_set now sysdate curdate current_timestamp year month day date_trunc date_part date_format
            date_add date_sub datediff timestampdiff to_char unix_timestamp from_unixtime last_insert_id found_rows
            """.strip().split("\\s+"));

    public static StatementKind of(String sql) {
        List<String> tokens = SqlTokens.of(sql);
        StatementKind other = tokens.stream().anyMatch(COMMITS::contains) ? SCRIPT : OTHER;
        if (tokens.contains(";")) {
            return other;
        }
        String first =
                tokens.stream().filter(token -> !token.equals("(")).findFirst().orElse("");
        if (QUERIES.contains(first)) {
            return mayWrite(tokens) ? QUERY : READ;
        }
        if (WRITES.contains(first)) {
            return WRITE;
        }
        if (COMMITS.contains(first)) {
            return COMMIT;
        }
        return switch (first) {
            case "set", "use" -> tokens.contains("autocommit") ? OTHER : mayWrite(tokens) ? WRITE : SETTING;
            case "begin", "start" -> BEGIN;
            case "rollback", "abort" -> tokens.contains("to") ? WRITE : ROLLBACK;
            default -> other;
        };
    }

    boolean mayWrite() {
        return this == QUERY || this == WRITE || this == OTHER || this == SCRIPT;
    }

    private static boolean mayWrite(List<String> tokens) {
        for (int i = 1; i < tokens.size(); i++) {
            String before = tokens.get(i - 1);
            boolean isCall = tokens.get(i).equals("(") && SqlTokens.isName(before);
            boolean isQualified = i > 1 && tokens.get(i - 2).equals(".");
            if (WRITING_WORDS.contains(tokens.get(i))
                    || (isCall && (isQualified || !HARMLESS_CALLS.contains(before)))) {
                return true;
            }
        }
        return false;
    }
}
