package dev.fencing.baseline;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** Accepted findings. They are identified by content and counted, so a new violation cannot replace an old one. */
public record Baseline(List<BaselineEntry> entries) {

    private static final Comparator<BaselineEntry> ORDER = Comparator.comparing(BaselineEntry::path)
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

    /** Starts matching the findings of one run. */
    public BaselineMatcher matcher() {
        return matcher(UnaryOperator.identity());
    }

    /** The same for findings with other paths. {@code names} converts them to those of the baseline. */
    public BaselineMatcher matcher(UnaryOperator<String> names) {
        return new BaselineMatcher(this, names);
    }

    /** Returns this baseline without the outdated entries and with those of another. */
    public Baseline replaced(Predicate<BaselineEntry> outdated, Baseline other) {
        List<BaselineEntry> all = new ArrayList<>(other.entries);
        // Two modules can read the same file. Keeping the entries of both would suppress a new copy of the statement.
        Set<BaselineEntry.Key> keys =
                other.entries.stream().map(BaselineEntry::key).collect(Collectors.toSet());
        Set<List<String>> lines = other.entries.stream()
                .map(e -> List.of(e.path(), e.rule(), e.text()))
                .collect(Collectors.toSet());
        entries.stream()
                .filter(outdated.negate())
                .filter(e -> e.version() == BaselineEntry.LEGACY
                        ? !lines.contains(List.of(e.path(), e.rule(), e.text()))
                        : !keys.contains(e.key()))
                .forEach(all::add);
        return new Baseline(all);
    }
}
