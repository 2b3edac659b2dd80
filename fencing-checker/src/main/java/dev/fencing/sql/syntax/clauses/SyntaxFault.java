package dev.fencing.sql.syntax.clauses;

import dev.fencing.sql.Limit;

/** Why a statement or its condition cannot be parsed. Baselines depend on which are equal, so never merge two. */
public enum SyntaxFault {
    /** Every database rejects such a statement. */
    INCOMPLETE("it has no values to write"),
    TOO_MANY_TABLES("it exceeds the limit of " + Limit.WRITTEN_TABLES.description()),
    UNKNOWN_SYNTAX("unrecognised syntax after the table name"),
    UNTERMINATED_TEXT("it has an unterminated string, quoted name or comment"),
    IN_UNTERMINATED_TEXT("unterminated string, quoted name or comment"),
    DEPENDS_ON_DIALECT("databases differ on where a string or comment ends in or before it"),
    UNCLOSED_PARENTHESIS("it has an unclosed parenthesis"),
    UNMATCHED_PARENTHESES("its parentheses do not match"),
    DYNAMIC_CONDITION("a dynamic part of its condition is not in parentheses and may contain an OR");

    private final String text;

    SyntaxFault(String text) {
        this.text = text;
    }

    /** Returns a clause for the message. */
    public String text() {
        return text;
    }
}
