package dev.fencing.sqlrules.earlier;

import dev.fencing.sql.Reading;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.syntax.StatementDigest;
import dev.fencing.sqlrules.parse.Digests;
import dev.fencing.sqlrules.parse.Extent;
import dev.fencing.sqlrules.parse.ParsedScript;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Adds to the digests of one script's findings the hashes that they had in earlier releases. */
public final class EarlierHashes {

    private final ParsedScript script;
    private final Digests digests;
    private final NavigableSet<Integer> findingStarts;
    private @Nullable Map<Integer, Set<Extent>> extents;

    public EarlierHashes(ParsedScript script, Digests digests, NavigableSet<Integer> findingStarts) {
        this.script = script;
        this.digests = digests;
        this.findingStarts = findingStarts;
    }

    public StatementDigest addTo(StatementDigest digest, Extent extent) {
        int start = extent.text().sourceOffset(extent.from());
        Set<String> hashes = new LinkedHashSet<>();
        for (Extent earlier : extents().getOrDefault(start, Set.of())) {
            // The writes of a constant share one source offset, so the offset in the text must agree too.
            if (!earlier.text().equals(extent.text()) || earlier.from() != extent.from()) {
                continue;
            }
            if (earlier.to() != extent.to()) {
                hashes.add(digests.of(earlier).hash());
            } else if (!StatementDigest.of(extent.text(), extent.from(), extent.to(), script.dialect())
                    .equals(digest)) {
                // It ended at the same place, but with other tokens it may have broken another rule.
                hashes.add(digest.hash());
            }
        }
        if (script.dialect() instanceof Reading reading) {
            hashes.addAll(reading.earlierHashes().apply(start));
        }
        EarlierEncodings.of(extent)
                .map(text -> StatementDigest.of(text, 0, text.length(), digests.dialect())
                        .hash())
                .forEach(hashes::add);
        return new StatementDigest(
                digest.hash(), digest.complete(), digest.text(), digest.holes(), digest.whole(), List.copyOf(hashes));
    }

    private Map<Integer, Set<Extent>> extents() {
        if (extents == null) {
            Map<Integer, Set<Extent>> found = new HashMap<>();
            Predicate<Tokens> hasFinding = statement -> !findingStarts
                    .subSet(ParsedScript.start(statement), ParsedScript.end(statement))
                    .isEmpty();
            if (EarlierExtents.mayDiffer(script.sql())) {
                EarlierExtents.forEach(
                        script.sql(),
                        hasFinding,
                        each -> found.computeIfAbsent(ParsedScript.start(each), start -> new LinkedHashSet<>())
                                .add(Extent.of(each)));
            }
            extents = found;
        }
        return extents;
    }
}
