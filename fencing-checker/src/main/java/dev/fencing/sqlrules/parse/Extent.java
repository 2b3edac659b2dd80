package dev.fencing.sqlrules.parse;

import dev.fencing.sql.SqlText;
import dev.fencing.sql.Tokens;

/** The range of SQL that a finding is about. Unlike {@link Tokens}, it keeps no tokens in memory. */
public record Extent(SqlText text, int from, int to) {

    public static Extent of(Tokens tokens) {
        return new Extent(tokens.text(), tokens.start(), tokens.end());
    }
}
