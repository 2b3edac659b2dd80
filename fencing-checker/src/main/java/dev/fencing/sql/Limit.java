package dev.fencing.sql;

import java.util.Locale;

/**
 * The size limits of the analysis. SQL that exceeds one is skipped and reported.
 * {@code docs/maintainers/analysis-limits.md} lists them for users.
 */
public enum Limit {
    STATEMENT_TOKENS(1_000_000, "tokens in one statement"),
    STATEMENT_LENGTH(32_000_000, "characters in one statement"),
    NESTED_SQL(8, "levels of SQL inside strings"),
    QUERY_DEPTH(20, "levels of queries inside the target of a write"),
    JOIN_DEPTH(50, "levels of parentheses around a join"),
    WRITTEN_TABLES(64, "tables in one UPDATE or DELETE"),
    ALIAS_DEPTH(1_000, "levels of views, synonyms or partitions"),
    DYNAMIC_DEPTH(8, "levels of expressions or variables in dynamic SQL"),
    DYNAMIC_PIECES(10_000, "concatenated pieces in dynamic SQL"),
    DYNAMIC_ALTERNATIVES(16, "alternatives in dynamic SQL"),
    DYNAMIC_APPENDS(1_000, "assignments that build one dynamic SQL string"),
    DYNAMIC_VOLUME(20, "times the script's length in executed dynamic SQL"),
    PSQL_SUBSTITUTION(1_000_000, "characters substituted for psql variables");

    private final int value;
    private final String unit;

    Limit(int value, String unit) {
        this.value = value;
        this.unit = unit;
    }

    /** Returns the largest amount that is analysed. */
    public int value() {
        return value;
    }

    /** Returns the limit as messages name it: "8 levels of SQL inside strings". */
    public String description() {
        return String.format(Locale.ROOT, "%,d %s", value, unit);
    }
}
