package dev.fencing.baseline;

import dev.fencing.rule.CallPaths;
import dev.fencing.rule.CodeSummary;
import dev.fencing.rule.Finding;
import dev.fencing.rule.Indirection;
import dev.fencing.rule.Rule;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Matches the findings of one run against a baseline. A finding is accepted if each of its {@linkplain Occurrence
 * occurrences} is.
 */
public final class BaselineMatcher {

    private static final int MAX_NAMED = 3;

    private final Baseline baseline;
    private final SourceView view;
    private final Occurrences occurrences;
    private final Pairing pairing;
    private final LegacyMatcher legacy;
    private final Map<List<String>, List<BaselineEntry>> byJobAndTable;
    private final Map<List<String>, List<BaselineEntry>> byWriter;

    /** The entries that were trusted although their statement or job is out of view. */
    private final Set<BaselineEntry.Key> trusted = new HashSet<>();

    private final List<Occurrence> ofLegacy = new ArrayList<>();

    /** What is not accepted of each finding that has been matched. */
    private final IdentityHashMap<Finding, List<Occurrence>> open = new IdentityHashMap<>();

    private final Set<Finding> partlyAccepted = new HashSet<>();

    /** @param names converts the paths of findings to those of the baseline */
    public BaselineMatcher(Baseline baseline, UnaryOperator<String> names, SourceView view) {
        List<BaselineEntry> current = baseline.filter(each -> !each.isLegacy()).entries();
        this.baseline = baseline;
        this.view = view;
        this.occurrences = new Occurrences(names);
        this.pairing = new Pairing(current, view);
        this.legacy = new LegacyMatcher(baseline.filter(BaselineEntry::isLegacy), names, occurrences::file);
        this.byWriter = current.stream().collect(Collectors.groupingBy(BaselineMatcher::writer));
        this.byJobAndTable = current.stream().collect(Collectors.groupingBy(BaselineMatcher::jobAndTable));
    }

    /** Returns the findings that the baseline does not accept. Each finding must be passed only once. */
    public <T> List<T> remaining(List<T> findings, Function<T, Fingerprint> fingerprints) {
        if (baseline.entries().isEmpty()) {
            return findings;
        }
        List<Fingerprint> all = findings.stream().map(fingerprints).toList();
        List<List<Occurrence>> parts =
                all.stream().map(each -> occurrences.of(each).toList()).toList();
        legacy.match(all);
        List<Occurrence> distinct = Occurrences.distinct(parts.stream().flatMap(List::stream));
        pairing.pair(distinct, each -> !legacy.accepts(each));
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

    private boolean accept(Occurrence occurrence) {
        if (legacy.accepts(occurrence)) {
            return ofLegacy.add(occurrence);
        }
        Predicate<BaselineEntry> covers =
                entry -> !entry.isWarning() || occurrence.entry().isWarning();
        Optional<BaselineEntry> own = pairing.entry(occurrence);
        if (own.isPresent()) {
            return covers.test(own.get());
        }
        List<BaselineEntry> wider = occurrence.path().stream()
                .flatMap(path -> Stream.concat(ofWiderView(occurrence.entry(), path), ofAnyCaller(occurrence.entry())))
                .filter(covers)
                .toList();
        wider.forEach(each -> trusted.add(each.key()));
        return !wider.isEmpty();
    }

    /** A run may see only one end of a path whose entry was recorded for the whole build. The other end is trusted. */
    private Stream<BaselineEntry> ofWiderView(BaselineEntry found, PathIdentity path) {
        boolean callersUnseen = path.entry().origin() == CallPaths.Origin.UNSEEN;
        // A part of the statement, and thus its fingerprint, may come from a caller in another module.
        boolean partUnseen = (callersUnseen || found.isWarning())
                && path.write().sql().filter(sql -> !sql.complete()).isPresent()
                && view.isUnread(found.owner().source());
        Stream<BaselineEntry> ofCallers = byWriter.getOrDefault(writer(found), List.of()).stream()
                .filter(each -> partUnseen
                        ? each.text().equals(found.text())
                        : callersUnseen
                                && each.owner().isJob()
                                && each.fingerprint().equals(found.fingerprint()));
        Optional<CodeSummary> opaque = path.write().write().at().code().filter(CodeSummary::opaque);
        if (opaque.isEmpty()) {
            return ofCallers;
        }
        boolean isGuess = !opaque.get().sql().isEmpty();
        // Bytecode may show the write in another method of its class.
        Set<String> classes = path.write().calls().stream()
                .filter(CallPaths.Place::isCompiled)
                .map(each -> className(each.member()))
                .collect(Collectors.toSet());
        Stream<BaselineEntry> ofStatements = byJobAndTable.getOrDefault(jobAndTable(found), List.of()).stream()
                .filter(each -> each.owner().writer().equals(found.owner().writer())
                        || classes.contains(className(each.owner().writer())))
                .filter(each -> !each.owner().source().isEmpty()
                        && (isGuess
                                || !each.owner().source().equals(found.owner().source()))
                        && view.isUnread(each.owner().source()));
        return Stream.concat(ofCallers, ofStatements);
    }

    /**
     * Release 0.7.0 reported a write under a claim for all callers. It now has paths, on which its claim may be
     * checked.
     */
    private Stream<BaselineEntry> ofAnyCaller(BaselineEntry found) {
        return byWriter.getOrDefault(writer(found), List.of()).stream()
                .filter(each -> each.owner().job().equals(BaselineEntry.Owner.ANY_CALLER)
                        && each.rule().equals(Rule.UnfencedWrite.id())
                        && each.fingerprint().equals(found.fingerprint())
                        && pairing.unused(each) > 0);
    }

    private static List<String> writer(BaselineEntry entry) {
        return List.of(entry.owner().source(), entry.owner().writer(), entry.table());
    }

    private static String className(String member) {
        return member.replaceFirst("\\..*", "");
    }

    private static List<String> jobAndTable(BaselineEntry entry) {
        return List.of(entry.owner().isJob() ? entry.path() : "", entry.owner().job(), entry.table());
    }

    /** Returns a remaining finding with a sentence on what is new, if its message may be about what is accepted. */
    public Finding explained(Finding finding) {
        List<BaselineEntry> missing = open(finding).stream()
                .filter(each -> each.path().isPresent())
                .map(Occurrence::entry)
                .toList();
        if (!partlyAccepted.contains(finding)
                && missing.stream()
                        .map(BaselineEntry::owner)
                        .allMatch(each -> !each.isJob() || finding.message().contains(each.method()))) {
            return finding;
        }
        List<String> paths = missing.stream()
                .map(each -> (each.owner().isJob() ? "the job " + each.owner().job() : "code outside jobs")
                        + " reaching " + each.owner().writer() + " ("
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
        List<Optional<Indirection>> writes = finding.paths()
                .map(paths -> open.containsKey(finding)
                        ? open(finding).stream()
                                .flatMap(each -> each.path().stream())
                                .map(PathIdentity::write)
                        : paths.writes().stream())
                .map(all -> all.map(CallPaths.Write::indirection).toList())
                .orElseGet(() -> List.of(finding.indirection()));
        return !writes.isEmpty()
                && writes.stream()
                        .allMatch(each -> each.filter(Indirection::isWrite)
                                .filter(how -> ((how.links().isEmpty()
                                                        || !how.setUps().isEmpty())
                                                && how.setUps().stream().allMatch(legacy::isListed))
                                        || (!how.links().isEmpty() && Collections.disjoint(how.links(), failing)))
                                .isPresent());
    }

    /** Returns the entries that match nothing, each with its unused count. */
    public Baseline stale() {
        return new Baseline(baseline.entries().stream()
                .filter(each -> !isHeld(each))
                .map(each -> each.withCount(each.isLegacy() ? legacy.unused(each) : pairing.unused(each)))
                .toList());
    }

    /** Returns the entries that have been matched under another name or in another file, as they were recorded. */
    public Baseline moved() {
        return new Baseline(pairing.pairs()
                .filter(each ->
                        !place(each.entry()).equals(place(each.occurrence().entry())))
                .map(each -> each.entry().withCount(1))
                .toList());
    }

    private static List<String> place(BaselineEntry entry) {
        return List.of(
                entry.path(),
                entry.owner().job(),
                entry.owner().writer(),
                entry.owner().source());
    }

    private boolean isHeld(BaselineEntry entry) {
        return legacy.isKept(entry) || trusted.contains(entry.key()) || pairing.isContested(entry);
    }

    /**
     * Returns a part of the baseline in today's form, with its moves recorded and without its stale entries.
     *
     * @param checked whether an entry would have been matched if its finding still existed
     * @param added the findings to accept as well
     */
    public Baseline updated(Baseline part, Predicate<BaselineEntry> checked, List<Fingerprint> added) {
        Set<BaselineEntry.Key> own =
                part.entries().stream().map(BaselineEntry::key).collect(Collectors.toSet());
        legacy.keepUnless(checked);
        Map<List<Object>, BaselineEntry> entries = new HashMap<>();
        Occurrences.distinct(ofLegacy.stream().filter(legacy::isConvertible))
                .forEach(each -> entries.put(each.id(), each.entry()));
        pairing.pairs()
                .filter(each -> own.contains(each.entry().key()))
                .forEach(each -> entries.put(
                        each.occurrence().id(),
                        each.occurrence().entry().withRule(each.entry().rule())));
        Occurrences.distinct(added.stream().flatMap(occurrences::of).filter(each -> !accept(each)))
                .forEach(each -> entries.put(each.id(), each.entry()));
        Stream<BaselineEntry> unchanged = baseline.entries().stream()
                .filter(each -> own.contains(each.key()))
                .filter(each -> each.isLegacy()
                        ? legacy.isKept(each)
                        : !checked.test(each) || (added.isEmpty() ? isHeld(each) : trusted.contains(each.key())))
                .map(each -> each.isLegacy() ? each : each.withCount(pairing.unused(each)));
        return new Baseline(Stream.concat(entries.values().stream(), unchanged).toList());
    }
}
