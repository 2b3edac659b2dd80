package dev.fencing.rule.result;

import dev.fencing.rule.parse.ParsedScript;
import dev.fencing.sql.Dialect;
import dev.fencing.sql.Reading;
import dev.fencing.sql.SqlText;
import dev.fencing.sql.StatementDigest;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Computes the statement digests (the hashes by which a baseline recognises findings) for one script. It takes linear
 * time even if the findings' statements overlap.
 */
final class Digests {

    private static final int MAX_PASSES = 32;

    private final ParsedScript script;
    private final NavigableSet<Integer> findingStarts;
    private @Nullable Dialect dialect;
    private @Nullable Map<Integer, Set<Extent>> formerExtents;
    private final IdentityHashMap<SqlText, Long> hashedLength = new IdentityHashMap<>();
    private final IdentityHashMap<SqlText, StatementDigest> wholeTextDigests = new IdentityHashMap<>();

    Digests(ParsedScript script, NavigableSet<Integer> findingStarts) {
        this.script = script;
        this.findingStarts = findingStarts;
    }

    StatementDigest of(Extent extent) {
        SqlText text = extent.text();
        long length = (long) extent.to() - extent.from();
        // Hashing many overlapping statements would take quadratic time. So after MAX_PASSES times the text's length
        // has been hashed, all further findings share one hash of the whole text. That is safe: any change to the text
        // then makes the baseline report those findings again.
        return hashedLength.merge(text, length, Long::sum) <= (long) MAX_PASSES * text.length()
                ? StatementDigest.of(text, extent.from(), extent.to(), dialect())
                : wholeTextDigests.computeIfAbsent(text, all -> StatementDigest.of(all, 0, all.length(), dialect()));
    }

    /** Returns the digest of a finding, with the hashes that it had in earlier releases. */
    StatementDigest withFormerHashes(Extent extent) {
        StatementDigest digest = of(extent);
        Set<String> hashes = new LinkedHashSet<>();
        for (Extent former : formerExtents().getOrDefault(extent.text().sourceOffset(extent.from()), Set.of())) {
            // The writes of a constant share one source offset, so the offset in the text must agree too.
            if (!former.text().equals(extent.text()) || former.from() != extent.from()) {
                continue;
            }
            if (former.to() != extent.to()) {
                hashes.add(of(former).hash());
            } else if (!StatementDigest.of(extent.text(), extent.from(), extent.to(), script.dialect())
                    .equals(digest)) {
                // It ended at the same place, but with other tokens it may have broken another rule.
                hashes.add(digest.hash());
            }
        }
        if (script.dialect() instanceof Reading reading) {
            hashes.addAll(reading.formerHashes().apply(extent.text().sourceOffset(extent.from())));
        }
        FormerEncodings.of(extent)
                .map(text ->
                        StatementDigest.of(text, 0, text.length(), dialect()).hash())
                .forEach(hashes::add);
        return new StatementDigest(
                digest.hash(), digest.complete(), digest.text(), digest.holes(), digest.whole(), List.copyOf(hashes));
    }

    private Map<Integer, Set<Extent>> formerExtents() {
        if (formerExtents == null) {
            Map<Integer, Set<Extent>> found = new HashMap<>();
            if (script.sql().wasReadDifferently()) {
                script.sql()
                        .forEachFormerExtent(
                                each -> !findingStarts
                                        .subSet(ParsedScript.start(each), ParsedScript.end(each))
                                        .isEmpty(),
                                each -> found.computeIfAbsent(ParsedScript.start(each), start -> new LinkedHashSet<>())
                                        .add(Extent.of(each)));
            }
            formerExtents = found;
        }
        return formerExtents;
    }

    private Dialect dialect() {
        if (dialect == null) {
            dialect = script.sql().fingerprintDialect();
        }
        return dialect;
    }
}
