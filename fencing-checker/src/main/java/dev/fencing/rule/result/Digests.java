package dev.fencing.rule.result;

import dev.fencing.sql.Dialect;
import dev.fencing.sql.SqlText;
import dev.fencing.sql.StatementDigest;
import java.util.IdentityHashMap;

/** Computes the digests for the findings of one text in linear time, although their statements may overlap. */
public final class Digests {

    private static final int MOST_PASSES = 32;

    private final Dialect dialect;
    private final IdentityHashMap<SqlText, Long> hashed = new IdentityHashMap<>();
    private final IdentityHashMap<SqlText, StatementDigest> whole = new IdentityHashMap<>();

    public Digests(Dialect dialect) {
        this.dialect = dialect;
    }

    public StatementDigest of(Extent extent) {
        SqlText text = extent.text();
        long length = (long) extent.to() - extent.from();
        // With dozens of findings in one statement, covering too much is safe: the baseline then suppresses less.
        return hashed.merge(text, length, Long::sum) <= (long) MOST_PASSES * text.length()
                ? StatementDigest.of(text, extent.from(), extent.to(), dialect)
                : whole.computeIfAbsent(text, all -> StatementDigest.of(all, 0, all.length(), dialect));
    }
}
