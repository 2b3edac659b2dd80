package dev.fencing.baseline;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Accepted findings. They are identified by content and counted, so a new violation cannot replace an old one. */
public record Baseline(List<BaselineEntry> entries) {

    private static final Comparator<BaselineEntry> ORDER = Comparator.comparing(BaselineEntry::path)
            .thenComparing(each -> each.owner().job())
            .thenComparing(each -> each.owner().writer())
            .thenComparing(each -> each.owner().source())
            .thenComparing(BaselineEntry::rule)
            .thenComparing(BaselineEntry::fingerprint)
            .thenComparingInt(BaselineEntry::version);

    /** Sorts the entries and adds up identical ones. */
    public Baseline {
        Map<BaselineEntry, Long> counts = new TreeMap<>(ORDER);
        entries.forEach(entry -> counts.merge(entry, (long) entry.count(), Long::sum));
        entries = counts.entrySet().stream()
                .filter(each -> each.getValue() > 0)
                .map(each -> each.getKey().withCount((int) Math.min(Integer.MAX_VALUE, each.getValue())))
                .toList();
    }

    public static Baseline empty() {
        return new Baseline(List.of());
    }

    /** Returns the number of findings that this baseline suppresses. */
    public long size() {
        return entries.stream().mapToLong(BaselineEntry::count).sum();
    }

    public Baseline filter(Predicate<BaselineEntry> wanted) {
        return new Baseline(entries.stream().filter(wanted).toList());
    }

    public Baseline plus(Baseline other) {
        return new Baseline(
                Stream.concat(entries.stream(), other.entries.stream()).toList());
    }

    /** Returns what either baseline accepts. An entry of both is not counted twice, which would accept a copy. */
    public Baseline or(Baseline other) {
        Map<BaselineEntry.Key, BaselineEntry> all = new HashMap<>();
        Stream.concat(entries.stream(), other.entries.stream())
                .forEach(each -> all.merge(each.key(), each, (one, next) -> one.count() < next.count() ? next : one));
        return new Baseline(List.copyOf(all.values()));
    }
}
