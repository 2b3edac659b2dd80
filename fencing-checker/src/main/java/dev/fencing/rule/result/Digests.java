package dev.fencing.rule.result;

import dev.fencing.rule.parse.ParsedScript;
import dev.fencing.sql.Dialect;
import dev.fencing.sql.SqlText;
import dev.fencing.sql.StatementDigest;
import dev.fencing.sql.Tokens;
import java.util.IdentityHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Computes the statement digests (the hashes by which a baseline recognises findings) for one script. It takes linear
 * time even if the findings' statements overlap.
 */
final class Digests {

    private static final int MAX_PASSES = 32;

    private final ParsedScript script;
    private @Nullable Dialect dialect;
    private @Nullable Map<Integer, Tokens> formerExtents;
    private final IdentityHashMap<SqlText, Long> hashedLength = new IdentityHashMap<>();
    private final IdentityHashMap<SqlText, StatementDigest> wholeTextDigests = new IdentityHashMap<>();

    Digests(ParsedScript script) {
        this.script = script;
    }

    private StatementDigest of(Extent extent) {
        SqlText text = extent.text();
        long length = (long) extent.to() - extent.from();
        // Hashing many overlapping statements would take quadratic time. So after MAX_PASSES times the text's length
        // has been hashed, all further findings share one hash of the whole text. That is safe: any change to the text
        // then makes the baseline report those findings again.
        return hashedLength.merge(text, length, Long::sum) <= (long) MAX_PASSES * text.length()
                ? StatementDigest.of(text, extent.from(), extent.to(), dialect())
                : wholeTextDigests.computeIfAbsent(text, all -> StatementDigest.of(all, 0, all.length(), dialect()));
    }

    /** Returns the digest of the write at a source offset, with the hash that it had in another dialect. */
    StatementDigest of(Extent extent, int start) {
        if (formerExtents == null) {
            formerExtents = script.formerExtents();
        }
        StatementDigest digest = of(extent);
        Tokens former = formerExtents.get(start);
        // The writes of a constant share one source offset, so the offset in the text must agree too.
        if (former == null
                || !former.text().equals(extent.text())
                || former.start() != extent.from()
                || former.end() == extent.to()) {
            return digest;
        }
        return new StatementDigest(
                digest.hash(),
                digest.complete(),
                digest.text(),
                digest.holes(),
                digest.whole(),
                StatementDigest.of(former.text(), former.start(), former.end(), dialect())
                        .hash());
    }

    private Dialect dialect() {
        if (dialect == null) {
            dialect = script.fingerprintDialect();
        }
        return dialect;
    }
}
