package dev.fencing.baseline.match;

import dev.fencing.baseline.BaselineEntry;
import dev.fencing.baseline.BaselineEntry.Caller;
import dev.fencing.baseline.BaselineEntry.Identity;
import dev.fencing.baseline.EntityEntries;
import dev.fencing.baseline.MigrationIdentity;
import dev.fencing.baseline.Occurrence;
import dev.fencing.baseline.SourceView;
import dev.fencing.baseline.earlier.EarlierForms;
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
 * Gives each occurrence at most one count of an entry of version 3 or later. {@link #passes} lists the order in which
 * it looks for one: first that of its own owner, and then that of an owner that is gone.
 */
public final class Pairing {

    /** An occurrence with the entry that it has used up. */
    record Pair(Occurrence occurrence, BaselineEntry entry) {

        /**
         * Returns the entry as it would be written now. That of a path keeps its rule, so that a warning accepts no
         * error.
         */
        BaselineEntry today() {
            return entry.owner().isOfFinding()
                    ? occurrence.entry()
                    : occurrence.entry().withRule(entry.rule());
        }
    }

    /** What an entry and an occurrence must share in one pass. A part that may differ is empty. */
    private record Group(Identity identity, Caller caller, String writer, String source) {}

    /**
     * One way to match.
     *
     * @param followsWrite whether the write itself has moved. Its old place must then be empty, and nothing is paired
     *     if more occurrences than entries compete.
     */
    private record Pass(Function<BaselineEntry, Object> group, boolean followsWrite) {}

    private final SourceView view;
    private final Map<Identity, List<BaselineEntry>> byIdentity;
    private final Map<Caller, List<BaselineEntry>> byJob;
    private final Map<BaselineEntry.Key, Integer> used = new HashMap<>();
    private final Map<Occurrence.Id, Pair> pairs = new HashMap<>();

    /** The entries that several findings compete for. They accept none of them, and are not stale either. */
    private final Set<BaselineEntry.Key> contested = new HashSet<>();

    /** Today's job for each accepted one that has been recognised elsewhere. */
    private final Map<Caller, Caller> renamed = new HashMap<>();

    Pairing(List<BaselineEntry> entries, SourceView view) {
        this.view = view;
        this.byIdentity = entries.stream().collect(Collectors.groupingBy(BaselineEntry::identity));
        this.byJob = entries.stream()
                .filter(each -> each.owner().isJob())
                .collect(Collectors.groupingBy(BaselineEntry::caller));
    }

    private List<Pass> passes() {
        return List.of(
                new Pass(BaselineEntry::key, false),
                new Pass(this::sameWriterAndFile, false),
                new Pass(this::sameOwner, false),
                // Equal statements are told apart by the names that have stayed the same.
                new Pass(this::sameWriter, true),
                new Pass(this::sameFile, true),
                new Pass(this::sameCaller, true));
    }

    /** The job has another name, or the interface of a mapper has moved away from its file. */
    private Group sameWriterAndFile(BaselineEntry entry) {
        return new Group(
                entry.identity(),
                caller(entry),
                entry.owner().writer(),
                entry.owner().source());
    }

    /** Only the text of the statement is in another file. */
    private Group sameOwner(BaselineEntry entry) {
        return new Group(
                entry.identity(),
                renamed.getOrDefault(entry.caller(), entry.caller()),
                entry.owner().writer(),
                "");
    }

    /** The file has moved. */
    private Group sameWriter(BaselineEntry entry) {
        return new Group(entry.identity(), caller(entry), entry.owner().writer(), "");
    }

    /** The method was renamed, extracted or inlined. */
    private Group sameFile(BaselineEntry entry) {
        return new Group(entry.identity(), caller(entry), "", entry.owner().source());
    }

    private Group sameCaller(BaselineEntry entry) {
        return new Group(entry.identity(), caller(entry), "", "");
    }

    private Caller caller(BaselineEntry entry) {
        return entry.owner().isJob()
                ? renamed.getOrDefault(entry.caller(), entry.caller())
                : new Caller("", entry.owner().job());
    }

    /**
     * Pairs the occurrences that {@code open} selects, or else their earlier ones. The others only show which code
     * exists.
     */
    void pair(List<Occurrence> all, Predicate<Occurrence> open) {
        renamed.clear();
        renamed.putAll(RenamedJobs.find(byJob, all, view));
        // A copy is new as long as its original exists, even if only other code runs the original now.
        Map<BaselineEntry.Write, Set<Occurrence.Position>> positions = all.stream()
                .flatMap(each -> Stream.concat(Stream.of(each), each.earlier().stream()))
                .collect(Collectors.groupingBy(
                        each -> each.entry().write(), Collectors.mapping(Occurrence::position, Collectors.toSet())));
        Map<BaselineEntry, Boolean> areLost = new HashMap<>();
        Predicate<BaselineEntry> isLost = entry -> areLost.computeIfAbsent(
                entry,
                each -> positions.getOrDefault(each.write(), Set.of()).size() < each.count()
                        && view.hasLostWrite(each));
        List<Function<Occurrence, Optional<Occurrence>>> forms =
                List.of(Optional::of, Occurrence::earlier, EarlierForms::coarse);
        List<Occurrence> wanted = all.stream().filter(open).toList();
        for (Function<Occurrence, Optional<Occurrence>> form : forms) {
            List<Occurrence> inForm = Occurrence.distinct(wanted.stream().flatMap(each -> form.apply(each).stream()));
            passes().forEach(pass -> pair(inForm, pass, isLost));
            wanted = wanted.stream()
                    .filter(each -> form.apply(each).flatMap(this::entry).isEmpty())
                    .toList();
        }
    }

    private void pair(List<Occurrence> all, Pass pass, Predicate<BaselineEntry> isLost) {
        Map<Object, Deque<Occurrence>> open = all.stream()
                .filter(each -> !pairs.containsKey(each.id()))
                .collect(Collectors.groupingBy(
                        each -> pass.group().apply(each.entry()),
                        LinkedHashMap::new,
                        Collectors.toCollection(ArrayDeque::new)));
        open.values().stream()
                .map(each -> each.getFirst().entry().identity())
                .distinct()
                .flatMap(this::entries)
                .filter(each -> unused(each) > 0)
                .collect(Collectors.groupingBy(pass.group()))
                .forEach((group, entries) -> Optional.ofNullable(open.get(group))
                        .ifPresent(occurrences -> pair(
                                occurrences,
                                entries.stream()
                                        .filter(entry -> !pass.followsWrite() || isLost.test(entry))
                                        .filter(entry -> occurrences.stream().anyMatch(each -> mayPass(entry, each)))
                                        .toList(),
                                pass.followsWrite())));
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
     * Without a job, the owner is the writer. While that exists, it passes its entry only to a method that it calls, or
     * to the call that gives it the entity to change.
     */
    private boolean mayPass(BaselineEntry entry, Occurrence occurrence) {
        BaselineEntry heir = occurrence.entry();
        String writer = heir.owner().writer();
        boolean isInPlace = entry.owner().writer().equals(writer)
                && (entry.path().equals(heir.path())
                        || entry.owner().source().equals(heir.owner().source()));
        return entry.owner().isJob()
                || isInPlace
                || EntityEntries.isMadeByWriterOf(entry, occurrence)
                || (!MigrationIdentity.runsAgain(entry, heir) && view.mayPassWrite(entry, writer));
    }

    Stream<BaselineEntry> entries(Identity identity) {
        return byIdentity.getOrDefault(identity, List.of()).stream();
    }

    /** Returns the entries of a job, also those under its earlier name. */
    Stream<BaselineEntry> entries(Caller job) {
        return Stream.concat(Stream.of(job), renamed.keySet().stream().filter(old -> job.equals(renamed.get(old))))
                .flatMap(each -> byJob.getOrDefault(each, List.of()).stream());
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
