package dev.fencing.rule.result;

import dev.fencing.rule.parse.ParsedScript;
import dev.fencing.sql.Dialect;
import dev.fencing.sql.SqlText;
import dev.fencing.sql.StatementDigest;
import java.util.IdentityHashMap;
import org.jspecify.annotations.Nullable;

/** Computes the digests for the findings of one text in linear time, although their statements may overlap. */
final class Digests {

    private static final int MAX_PASSES = 32;

    private final ParsedScript script;
    private @Nullable Dialect dialect;
    private final IdentityHashMap<SqlText, Long> hashedLength = new IdentityHashMap<>();
    private final IdentityHashMap<SqlText, StatementDigest> wholeTextDigests = new IdentityHashMap<>();

    Digests(ParsedScript script) {
        this.script = script;
    }

    StatementDigest of(Extent extent) {
        SqlText text = extent.text();
        long length = (long) extent.to() - extent.from();
        // After dozens of passes, hash the whole text once instead. That is safe: the baseline then suppresses less.
        return hashedLength.merge(text, length, Long::sum) <= (long) MAX_PASSES * text.length()
                ? StatementDigest.of(text, extent.from(), extent.to(), dialect())
                : wholeTextDigests.computeIfAbsent(text, all -> StatementDigest.of(all, 0, all.length(), dialect()));
    }

    private Dialect dialect() {
        if (dialect == null) {
            dialect = script.fingerprintDialect();
        }
        return dialect;
    }
}
