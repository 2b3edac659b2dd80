package dev.fencing.sql.proof;

import java.util.List;

/**
 * Why the proof of a statement has failed. Code may depend on the kind and the details, but never on the text.
 *
 * @param details the parts of the user's SQL in which two failures of one kind can differ
 * @param text a clause for the message
 */
public record Reason(Kind kind, List<String> details, String text) {

    /** Baselines depend on which failures have the same kind, so never split or merge these. */
    public enum Kind {
        CONDITION_IMPOSSIBLE,
        NO_CONDITION,
        BRANCH_NOT_COMPARED,
        OTHER_ROW_COMPARED,
        MATCHES_NEWER,
        NOT_EQUAL,
        COMPARED_IN_SUBQUERY,
        UNKNOWN_EXPRESSION,
        UNPARSED_CONDITION,
        COMPARES_OTHER_VALUE,
        MATCHES_EQUAL,
        BRANCHES_DIFFER,
        NOT_COMPARED,
        OMITTED,
        STORES_UNKNOWN,
        STORES_DEFAULT,
        STORES_OTHER_VALUE,
        NOT_STORED,
        ADDS,
        UNCHANGED,
        STORES_OTHER_EPOCH,
        SEQUENCE_NOT_STORED,
        COLUMN_OF_UNKNOWN_TABLE,
        ASSIGNED_AFTER_EPOCH,
        ASSIGNMENTS_DIFFER,
        STORED_IN_SOME_ROWS,
        BRANCH_WITHOUT_COLUMNS,
        INSERT_WITHOUT_COLUMNS,
        QUERY_STORES_UNKNOWN,
        TABLE_SHADOWED,
        AGGREGATES,
        WEAK_LOCK,
        NO_LOCK,
        NO_KEY,
        STARTS_WITHIN_SEQUENCE,
        WRONG_START,
        REPEATABLE_TICKET,
        MAY_LOWER,
        NOT_FREE,
        HEARTBEAT_AS_EXPIRY,
        JOINS_WITHOUT_KEY,
        NOT_RAISED,
        CLOCK_OF_CALLER,
        HIDDEN_BY_VIEW,
        BOUND_TO_OTHER,
        NO_CLAIM_CHECK;

        public Reason saying(String text, String... details) {
            return new Reason(this, List.of(details), text);
        }
    }

    /** Returns what identifies the reason, however it is worded. */
    public String key() {
        return kind.name() + details;
    }
}
