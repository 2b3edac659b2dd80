package dev.fencing.baseline;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Gives each occurrence at most one count of an entry of version 3: first that of its own owner, and then that of an
 * owner that is gone.
 */
final class Pairing {

    /** An occurrence with the entry that it has used up. */
    record Pair(Occurrence occurrence, BaselineEntry entry) {}

    private final SourceView view;
    private final Map<List<String>, List<BaselineEntry>> byIdentity;
    private final Map<List<String>, List<BaselineEntry>> byJob;
    private final Map<BaselineEntry.Key, Integer> used = new HashMap<>();
    private final Map<List<Object>, Pair> pairs = new HashMap<>();

    /** The entries that several findings compete for. They accept none of them, and are not stale either. */
    private final Set<BaselineEntry.Key> contested = new HashSet<>();

    Pairing(List<BaselineEntry> entries, SourceView view) {
        this.view = view;
        this.byIdentity = entries.stream().collect(Collectors.groupingBy(BaselineEntry::identity));
        this.byJob =
                entries.stream().filter(each -> each.owner().isJob()).collect(Collectors.groupingBy(RenamedJobs::job));
    }

    /** Pairs the occurrences that {@code open} selects. The others only show which code exists. */
    void pair(List<Occurrence> all, Predicate<Occurrence> open) {
        List<Occurrence> wanted = all.stream().filter(open).toList();
        Map<List<String>, List<String>> renamed = RenamedJobs.find(byJob, all, view);
        Function<BaselineEntry, List<String>> job =
                each -> renamed.getOrDefault(RenamedJobs.job(each), RenamedJobs.job(each));
        pair(wanted, BaselineEntry::key, any -> true, false);
        pair(wanted, each -> List.of(job.apply(each), each.owner().writer()), any -> true, false);

        // A copy is new as long as its original exists, even if only other code runs the original now.
        Map<List<String>, Set<Object>> positions = all.stream()
                .collect(Collectors.groupingBy(
                        each -> write(each.entry()), Collectors.mapping(Occurrence::position, Collectors.toSet())));
        Map<BaselineEntry, Boolean> areLost = new HashMap<>();
        Predicate<BaselineEntry> isLost = entry -> areLost.computeIfAbsent(
                entry,
                each -> positions.getOrDefault(write(each), Set.of()).size() < each.count() && view.hasLostWrite(each));
        Function<BaselineEntry, Object> caller =
                each -> each.owner().isJob() ? job.apply(each) : each.owner().job();
        // Equal statements are told apart by the names that have stayed the same.
        pair(wanted, each -> List.of(caller.apply(each), each.owner().writer()), isLost, true);
        pair(wanted, each -> List.of(caller.apply(each), each.owner().source()), isLost, true);
        pair(wanted, caller, isLost, true);
    }

    private static List<String> write(BaselineEntry entry) {
        return List.of(
                entry.fingerprint(), entry.owner().source(), entry.owner().writer());
    }

    /**
     * Pairs occurrences and entries of the same identity and key.
     *
     * @param allOrNone whether nothing is paired if there are more occurrences than entries
     */
    private void pair(
            List<Occurrence> all,
            Function<BaselineEntry, Object> key,
            Predicate<BaselineEntry> eligible,
            boolean allOrNone) {
        Map<List<Object>, Deque<Occurrence>> open = all.stream()
                .filter(each -> !pairs.containsKey(each.id()))
                .collect(Collectors.groupingBy(
                        each -> List.of(each.entry().identity(), key.apply(each.entry())),
                        LinkedHashMap::new,
                        Collectors.toCollection(ArrayDeque::new)));
        open.values().stream()
                .map(each -> each.getFirst().entry().identity())
                .distinct()
                .flatMap(this::entries)
                .filter(each -> unused(each) > 0)
                .collect(Collectors.groupingBy(each -> List.<Object>of(each.identity(), key.apply(each))))
                .forEach((group, entries) -> Optional.ofNullable(open.get(group))
                        .ifPresent(occurrences -> pair(
                                occurrences,
                                entries.stream()
                                        .filter(eligible)
                                        .filter(entry -> occurrences.stream().anyMatch(each -> mayPass(entry, each)))
                                        .toList(),
                                allOrNone)));
    }

    private void pair(Deque<Occurrence> occurrences, List<BaselineEntry> entries, boolean allOrNone) {
        if (allOrNone
                && occurrences.size() > entries.stream().mapToLong(this::unused).sum()) {
            entries.forEach(each -> contested.add(each.key()));
            return;
        }
        for (BaselineEntry entry : entries) {
            for (Iterator<Occurrence> rest = occurrences.iterator(); unused(entry) > 0 && rest.hasNext(); ) {
                Occurrence next = rest.next();
                if (mayPass(entry, next)) {
                    rest.remove();
                    used.merge(entry.key(), 1, Integer::sum);
                    pairs.put(next.id(), new Pair(next, entry));
                }
            }
        }
    }

    /**
     * Without a job, the owner is the writer. While that exists, it passes its entry only to a method that it calls.
     */
    private boolean mayPass(BaselineEntry entry, Occurrence heir) {
        String writer = heir.entry().owner().writer();
        return entry.owner().isJob()
                || (entry.path().equals(heir.entry().path())
                        && entry.owner().writer().equals(writer))
                || view.mayPassWrite(entry, writer);
    }

    Stream<BaselineEntry> entries(List<String> identity) {
        return byIdentity.getOrDefault(identity, List.of()).stream();
    }

    Optional<BaselineEntry> entry(Occurrence occurrence) {
        return Optional.ofNullable(pairs.get(occurrence.id())).map(Pair::entry);
    }

    Stream<Pair> pairs() {
        return pairs.values().stream();
    }

    int unused(BaselineEntry entry) {
        return entry.count() - used.getOrDefault(entry.key(), 0);
    }

    boolean isContested(BaselineEntry entry) {
        return contested.contains(entry.key());
    }
}
