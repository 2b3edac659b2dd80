package dev.fencing.sqlrules.parse;

import dev.fencing.sql.Dialect;
import dev.fencing.sql.SqlText;
import dev.fencing.sql.syntax.StatementDigest;
import java.util.IdentityHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Computes the statement digests (the hashes by which a baseline recognises findings) for one script. It takes linear
 * time even if the findings' statements overlap.
 */
public final class Digests {

    private static final int MAX_PASSES = 32;

    private final ParsedScript script;

    private @Nullable Dialect dialect;

    private final IdentityHashMap<SqlText, Long> hashedLength = new IdentityHashMap<>();
    private final IdentityHashMap<SqlText, StatementDigest> wholeTextDigests = new IdentityHashMap<>();

    public Digests(ParsedScript script) {
        this.script = script;
    }

    public StatementDigest of(Extent extent) {
        SqlText text = extent.text();
        long length = (long) extent.to() - extent.from();
        // Hashing many overlapping statements would take quadratic time. So after MAX_PASSES times the text's length
        // has been hashed, all further findings share one hash of the whole text. That is safe: any change to the text
        // then makes the baseline report those findings again.
        return hashedLength.merge(text, length, Long::sum) <= (long) MAX_PASSES * text.length()
                ? StatementDigest.of(text, extent.from(), extent.to(), dialect())
                : wholeTextDigests.computeIfAbsent(text, all -> StatementDigest.of(all, 0, all.length(), dialect()));
    }

    public Dialect dialect() {
        if (dialect == null) {
            dialect = script.sql().fingerprintDialect();
        }
        return dialect;
    }
}
