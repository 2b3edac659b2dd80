package dev.fencing.baseline;

import dev.fencing.rule.CallPaths;
import dev.fencing.rule.Finding;
import dev.fencing.rule.Rule;
import dev.fencing.sql.Chars;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Collects the entries that suppress some findings. */
public final class Recorder {

    private final List<BaselineEntry> entries = new ArrayList<>();
    private final Set<List<Object>> recorded = new HashSet<>();
    private final Map<String, Fingerprints> files = new HashMap<>();

    /** Adds a finding. One about call paths gives an entry for each write and each job that reaches it. */
    public void add(Fingerprint fingerprint) {
        Finding finding = fingerprint.finding();
        finding.paths()
                .ifPresentOrElse(
                        paths -> PathIdentity.of(finding, paths).forEach(each -> add(each, each.path())),
                        () -> add(new BaselineEntry(
                                finding.path(),
                                finding.rule().id(),
                                fingerprint.current(),
                                1,
                                fingerprint.line(),
                                BaselineEntry.CURRENT)));
    }

    public Baseline toBaseline() {
        return new Baseline(entries);
    }

    void add(BaselineEntry entry) {
        entries.add(entry);
    }

    void add(PathIdentity identity, String path) {
        Rule rule = identity.finding().rule();
        if (recorded.add(List.of(identity.occurrence(), rule == Rule.UnknownEntryPoint))) {
            add(new BaselineEntry(
                    path,
                    rule.id(),
                    identity.hash(this::file) + identity.origin(),
                    1,
                    identity.text(),
                    BaselineEntry.CURRENT));
        }
    }

    /** Splitting a file into tokens takes time, and many paths pass through the same files. */
    Fingerprints file(CallPaths.Place place) {
        return files.computeIfAbsent(place.at().path(), path -> new Fingerprints(path, Chars.of(place.text())));
    }
}
