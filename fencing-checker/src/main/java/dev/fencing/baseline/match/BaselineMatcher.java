package dev.fencing.baseline.match;

import dev.fencing.baseline.Baseline;
import dev.fencing.baseline.BaselineEntry;
import dev.fencing.baseline.EntityEntries;
import dev.fencing.baseline.Fingerprint;
import dev.fencing.baseline.Occurrence;
import dev.fencing.baseline.PathIdentity;
import dev.fencing.baseline.SourceView;
import dev.fencing.baseline.earlier.EarlierForms;
import dev.fencing.baseline.earlier.LegacyMatcher;
import dev.fencing.baseline.earlier.Reclassified;
import dev.fencing.baseline.earlier.RecordedNames;
import dev.fencing.baseline.match.Pairing.Pair;
import dev.fencing.finding.CallPaths;
import dev.fencing.finding.CodeSummary;
import dev.fencing.finding.Finding;
import dev.fencing.finding.Indirection;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Matches the findings of one run against a baseline. A finding is accepted if each of its {@linkplain Occurrence
 * occurrences} is. {@link #accept} lists the ways, in their order.
 */
public final class BaselineMatcher {

    private record JobAndTable(BaselineEntry.Caller job, String table) {}

    private static final int MAX_NAMED = 3;

    /** Orders entries by everything that their key leaves out. */
    private static final Comparator<BaselineEntry> BY_CONTENT = Comparator.comparing(
                    (BaselineEntry each) -> each.text())
            .thenComparing(BaselineEntry::table)
            .thenComparing(each -> each.owner().evidence())
            .thenComparing(each -> each.owner().methods().toString());

    private final Baseline baseline;
    private final SourceView view;
    private final OccurrenceSplitter occurrences;
    private final Pairing pairing;
    private final LegacyMatcher legacy;
    private final Reclassified reclassified;
    private final OutOfView outOfView;

    /** The occurrences that entries of versions 1 and 2 accept. */
    private final Map<Occurrence.Id, Occurrence> ofLegacy = new HashMap<>();

    /** The occurrences that an entry in an older form accepts, each with that entry. */
    private final Map<Occurrence.Id, Pair> inherited = new HashMap<>();

    private final Set<Occurrence.Id> inEarlierForm = new HashSet<>();

    /** The entry that accepts each occurrence which now has another rule or place. */
    private final Map<Occurrence.Id, BaselineEntry> ofReclassified = new HashMap<>();

    /** The members that make each of a job's writes of an entity. */
    private final Map<Occurrence.Id, Set<String>> methods = new HashMap<>();

    /** The entries that accept findings which now have another rule or place. */
    private final Set<BaselineEntry> superseded = new HashSet<>();

    /** The occurrences that are accepted by entries of other callers or writes, with each of those. */
    private final List<Pair> borrowed = new ArrayList<>();

    /** What is not accepted of each finding that has been matched. */
    private final IdentityHashMap<Finding, List<Occurrence>> open = new IdentityHashMap<>();

    private final Set<Finding> partlyAccepted = new HashSet<>();

    /** @param names converts the paths of findings to those of the baseline */
    public BaselineMatcher(Baseline baseline, UnaryOperator<String> names, SourceView view) {
        List<BaselineEntry> current = baseline.filter(each -> !each.isLegacy()).entries();
        this.baseline = baseline;
        this.view = view;
        RecordedNames recorded = new RecordedNames(baseline, view);
        this.occurrences = new OccurrenceSplitter(names, recorded);
        this.pairing = new Pairing(current, view);
        this.legacy = new LegacyMatcher(baseline.filter(BaselineEntry::isLegacy), names, occurrences::file, view);
        this.reclassified = new Reclassified(baseline, this::unused, recorded, view);
        this.outOfView = new OutOfView(current, pairing, view);
    }

    /** Returns the findings that the baseline does not accept. Each finding must be passed only once. */
    public <T> List<T> remaining(List<T> findings, Function<T, Fingerprint> fingerprints) {
        if (baseline.entries().isEmpty()) {
            return findings;
        }
        List<Fingerprint> all = findings.stream().map(fingerprints).toList();
        List<List<Occurrence>> parts =
                all.stream().map(each -> occurrences.of(each).toList()).toList();
        List<Occurrence> every = parts.stream().flatMap(List::stream).toList();
        legacy.match(all);
        every.stream().filter(legacy::accepts).forEach(each -> ofLegacy.merge(each.id(), each, this::toConvert));
        pairing.pair(every, each -> !legacy.accepts(each));
        every.forEach(this::inherit);
        every.forEach(this::noteMethods);
        every.stream()
                .filter(each -> !legacy.accepts(each) && entry(each).isEmpty())
                .forEach(this::reclassify);
        List<T> remaining = new ArrayList<>();
        for (int i = 0; i < all.size(); i++) {
            List<Occurrence> own =
                    parts.get(i).stream().filter(each -> !accept(each)).toList();
            open.put(all.get(i).finding(), own);
            if (!own.isEmpty()) {
                remaining.add(findings.get(i));
            }
            if (own.size() < parts.get(i).size()) {
                partlyAccepted.add(all.get(i).finding());
            }
        }
        return remaining;
    }

    private Occurrence toConvert(Occurrence one, Occurrence other) {
        return legacy.isConvertible(other) && (one.entry().isWarning() || !legacy.isConvertible(one)) ? other : one;
    }

    private void noteMethods(Occurrence occurrence) {
        occurrence
                .entry()
                .owner()
                .methods()
                .forEach(each -> methods.computeIfAbsent(occurrence.id(), key -> new TreeSet<>())
                        .add(each));
    }

    private void inherit(Occurrence occurrence) {
        EarlierForms.of(occurrence)
                .forEach(earlier -> pairing.entry(earlier).ifPresent(entry -> {
                    inEarlierForm.add(earlier.id());
                    inherited.merge(
                            occurrence.id(),
                            new Pair(occurrence, entry),
                            (one, other) -> one.entry().isWarning() ? other : one);
                }));
    }

    private void reclassify(Occurrence occurrence) {
        for (BaselineEntry entry : reclassified.entries(occurrence)) {
            superseded.add(entry);
            ofReclassified.put(occurrence.id(), entry);
            inherited.put(occurrence.id(), new Pair(occurrence, entry));
        }
    }

    private Optional<BaselineEntry> entry(Occurrence occurrence) {
        return pairing.entry(occurrence)
                .or(() -> EarlierForms.of(occurrence)
                        .flatMap(each -> pairing.entry(each).stream())
                        .findFirst())
                .or(() -> Optional.ofNullable(ofReclassified.get(occurrence.id())));
    }

    private int unused(BaselineEntry entry) {
        return entry.isLegacy() ? legacy.unused(entry) : pairing.unused(entry);
    }

    private boolean accept(Occurrence occurrence) {
        Predicate<BaselineEntry> covers =
                entry -> !entry.isWarning() || occurrence.entry().isWarning();
        if (legacy.accepts(occurrence)
                || hasLegacyEntryForEntity(occurrence, covers)
                || entry(occurrence).filter(covers).isPresent()) {
            return true;
        }
        Stream<BaselineEntry> implying = pairing.entries(occurrence.entry().caller())
                .filter(each -> EntityEntries.impliesSave(each, occurrence));
        List<BaselineEntry> ofOthers = Stream.concat(implying, outOfView.entries(occurrence).stream())
                .filter(covers)
                .toList();
        ofOthers.forEach(each -> borrowed.add(new Pair(occurrence, each)));
        return !ofOthers.isEmpty();
    }

    /** One accepted setter stands for all that its job has for the attribute, as it will after pruning. */
    private boolean hasLegacyEntryForEntity(Occurrence occurrence, Predicate<BaselineEntry> covers) {
        Occurrence accepted = ofLegacy.get(occurrence.id());
        return accepted != null && occurrence.entry().isOfEntity() && covers.test(accepted.entry());
    }

    /** Returns a remaining finding with a sentence on what is new, if its message may be about what is accepted. */
    public Finding explained(Finding finding) {
        List<BaselineEntry> missing = open(finding).stream()
                .filter(each -> each.start().isPresent())
                .map(each -> each.inPlace().entry())
                .toList();
        boolean namesAll = finding.evidence().paths().isEmpty()
                || missing.stream()
                        .map(BaselineEntry::owner)
                        .allMatch(each -> !each.isJob() || finding.message().contains(each.method()));
        if (missing.isEmpty() || (namesAll && !partlyAccepted.contains(finding))) {
            return finding;
        }
        List<String> paths = missing.stream()
                .map(each -> (each.owner().isJob() ? "the job " + each.owner().job() : "code outside jobs")
                        + " reaching "
                        + (each.owner().writer().isEmpty()
                                ? "this statement"
                                : each.owner().writer()) + " ("
                        + each.text().replaceFirst("(?s)^(.{60}).+", "$1…") + ")")
                .distinct()
                .toList();
        return finding.adding("Not in the baseline: "
                + paths.stream().limit(MAX_NAMED).collect(Collectors.joining(", "))
                + (paths.size() > MAX_NAMED ? " and " + (paths.size() - MAX_NAMED) + " more." : "."));
    }

    /** Whether a remaining finding has the statement of an unused entry, whose owner may have been renamed. */
    public boolean mayHaveMoved(Finding finding) {
        return open(finding).stream()
                .flatMap(each -> Stream.concat(Stream.of(each), EarlierForms.of(each)))
                .flatMap(each -> pairing.entries(each.entry().identity()))
                .anyMatch(each -> pairing.unused(each) > 0);
    }

    private List<Occurrence> open(Finding finding) {
        return open.getOrDefault(finding, List.of());
    }

    /**
     * Whether a build has accepted each write of a finding at another place: where its statement is set up, or at the
     * foreign keys and triggers, of which {@code failing} holds the unaccepted ones.
     */
    public boolean isAcceptedElsewhere(Finding finding, Set<String> failing) {
        List<Optional<Indirection>> writes = finding.evidence()
                .paths()
                .map(paths -> open.containsKey(finding)
                        ? open(finding).stream()
                                .flatMap(each -> each.path().stream())
                                .map(PathIdentity::write)
                        : paths.writes().stream())
                .map(all -> all.map(CallPaths.Write::indirection).toList())
                .orElseGet(() -> List.of(finding.evidence().indirection()));
        return !writes.isEmpty()
                && writes.stream()
                        .allMatch(each -> each.filter(Indirection.IndirectWrite.class::isInstance)
                                .filter(how -> ((how.links().isEmpty()
                                                        || !how.setUps().isEmpty())
                                                && how.setUps().stream().allMatch(legacy::isListed))
                                        || (!how.links().isEmpty() && Collections.disjoint(how.links(), failing)))
                                .isPresent());
    }

    /** Returns the entries that match nothing, each with its unused count. */
    public Baseline stale() {
        return new Baseline(baseline.entries().stream()
                .filter(each -> !isHeld(each) && !superseded.contains(each))
                .map(each -> each.withCount(unused(each)))
                .toList());
    }

    /** Returns the entries that have been matched under another name or in another file, as they were recorded. */
    public Baseline moved() {
        return new Baseline(currentPairs()
                .filter(each -> !each.entry().key().equals(each.today().key()))
                .map(each -> each.entry().withCount(1))
                .toList());
    }

    /** Returns the entries in an older form, each with its version. */
    public Baseline old() {
        return new Baseline(Stream.concat(
                                earlierPairs().map(each -> each.entry().withCount(1)),
                                superseded.stream().filter(each -> !each.isLegacy()))
                        .map(each -> each.withVersion(BaselineEntry.WITH_OWNERS))
                        .toList())
                .plus(baseline.filter(BaselineEntry::isLegacy));
    }

    private Stream<Pair> currentPairs() {
        return pairing.pairs()
                .filter(each -> !inEarlierForm.contains(each.occurrence().id()));
    }

    private Stream<Pair> earlierPairs() {
        return pairing.pairs()
                .filter(each -> inEarlierForm.contains(each.occurrence().id()));
    }

    private boolean isHeld(BaselineEntry entry) {
        return legacy.isKept(entry) || pairing.isContested(entry);
    }

    /**
     * Returns a part of the baseline in today's form, with its moves recorded and without its stale entries.
     *
     * @param checked whether an entry would have been matched if its finding still existed
     * @param added the findings to accept as well
     */
    public Baseline updated(Baseline part, Predicate<BaselineEntry> checked, List<Fingerprint> added) {
        Set<BaselineEntry.Key> keys =
                part.entries().stream().map(BaselineEntry::key).collect(Collectors.toSet());
        Predicate<BaselineEntry> own = entry -> keys.contains(entry.key());
        Predicate<Pair> keepsForm = keepsForm(checked, added.isEmpty());
        legacy.keepUnless(checked);

        Map<Occurrence.Id, BaselineEntry> entries = new HashMap<>();
        ofLegacy.values().stream().filter(legacy::isConvertible).forEach(each -> entries.put(each.id(), each.entry()));
        Stream.concat(inherited.values().stream().filter(keepsForm.negate()), currentPairs())
                .filter(each -> own.test(each.entry()))
                .forEach(each -> entries.put(each.occurrence().id(), each.today()));
        List<Occurrence> found = added.stream().flatMap(occurrences::of).toList();
        found.forEach(this::noteMethods);
        Stream<Occurrence> accepted = found.stream().filter(each -> !accept(each));
        Occurrence.distinct(Stream.concat(leftBehind(own.and(checked)), accepted))
                .forEach(each -> entries.put(each.id(), each.entry()));

        entries.replaceAll((id, entry) -> entry.withMethods(List.copyOf(methods.getOrDefault(id, Set.of()))));

        Stream<BaselineEntry> unconverted = earlierPairs()
                .filter(each -> own.test(each.entry()) && keepsForm.test(each))
                .map(Pair::today);
        Stream<BaselineEntry> unmatched = baseline.entries().stream()
                .filter(own)
                .filter(each -> (view.mayLackJobs() && superseded.contains(each))
                        || (each.isLegacy()
                                ? legacy.isKept(each)
                                : !checked.test(each) || (added.isEmpty() && isHeld(each))))
                .map(each -> each.isLegacy() ? each : each.withCount(pairing.unused(each)));
        // Writes that share an entry can differ in their text, and the first one gives it. The maps have no fixed
        // order.
        return new Baseline(Stream.of(entries.values().stream(), unconverted, unmatched)
                .flatMap(each -> each.sorted(BY_CONTENT))
                .toList());
    }

    /** Returns the test whether converting an entry in an older form would change what it accepts. */
    private Predicate<Pair> keepsForm(Predicate<BaselineEntry> checked, boolean isPruning) {
        Function<Occurrence, JobAndTable> jobAndTable =
                each -> new JobAndTable(each.entry().caller(), each.entry().table());
        Set<JobAndTable> withNewWrite = open.values().stream()
                .flatMap(List::stream)
                .filter(each -> isPruning && each.entry().isOfEntity())
                .map(jobAndTable)
                .collect(Collectors.toSet());
        return pair -> {
            if (pair.entry().isOfEntity()) {
                // The job may change further attributes in code that was not read.
                return view.mayLackJobs() || !checked.test(pair.entry());
            } else if (pair.entry().owner().isJob()) {
                // An entry for all places would also accept the new one.
                return withNewWrite.contains(jobAndTable.apply(pair.occurrence()));
            }
            // An entry for any caller cannot be replaced by a list of jobs that may be incomplete.
            return view.mayLackJobs()
                    && pair.occurrence()
                            .finding()
                            .finding()
                            .identity()
                            .code()
                            .flatMap(CodeSummary::jobs)
                            .isPresent();
        };
    }

    /** Returns the occurrences that need an entry of their own once the stale entry of a deleted caller is removed. */
    private Stream<Occurrence> leftBehind(Predicate<BaselineEntry> removable) {
        // Their entry would also accept the paths of other code to the same write.
        Set<Occurrence.Id> rejected =
                open.values().stream().flatMap(List::stream).map(Occurrence::id).collect(Collectors.toSet());
        return List.copyOf(borrowed).stream()
                .filter(each -> pairing.unused(each.entry()) > 0 && removable.test(each.entry()))
                .map(Pair::occurrence)
                .filter(each -> !rejected.contains(each.id()));
    }
}
