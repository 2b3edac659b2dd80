package dev.fencing.baseline;

import dev.fencing.rule.Rule;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** Matches the findings of one run against a baseline. Each match uses up one count of its entry. */
public final class BaselineMatcher {

    private final Map<BaselineEntry.Key, Integer> unused = new HashMap<>();
    private final Set<String> legacyPaths = new HashSet<>();

    BaselineMatcher(Baseline baseline) {
        for (BaselineEntry entry : baseline.entries()) {
            unused.put(entry.key(), entry.count());
            if (entry.version() == BaselineEntry.LEGACY) {
                legacyPaths.add(entry.path());
            }
        }
    }

    /** Returns whether the baseline suppresses one more such finding in the file that it calls {@code path}. */
    public boolean suppress(String path, Fingerprint finding) {
        return take(path, finding.rule(), finding.current(), BaselineEntry.CURRENT)
                || (legacyPaths.contains(path)
                        && finding.legacyCandidates().entrySet().stream()
                                .anyMatch(each -> take(path, each.getValue(), each.getKey(), BaselineEntry.LEGACY)));
    }

    /** Returns how many of an entry's findings have not been matched. */
    public int unused(BaselineEntry entry) {
        return unused.getOrDefault(entry.key(), 0);
    }

    private boolean take(String path, Rule rule, String hash, int version) {
        BaselineEntry.Key key = new BaselineEntry.Key(path, rule.id(), hash, version);
        int remaining = unused.getOrDefault(key, 0);
        if (remaining > 0) {
            unused.put(key, remaining - 1);
        }
        return remaining > 0;
    }
}
