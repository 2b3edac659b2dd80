package dev.fencing.baseline.earlier;

import dev.fencing.baseline.Baseline;
import dev.fencing.baseline.BaselineEntry;
import dev.fencing.baseline.BaselineEntry.Owner;
import dev.fencing.baseline.EntryHashes;
import dev.fencing.baseline.Occurrence;
import dev.fencing.baseline.SourceView;
import dev.fencing.finding.CallPaths;
import dev.fencing.finding.EarlierReports;
import dev.fencing.finding.Finding;
import dev.fencing.finding.Rule;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the entries that earlier releases wrote for what now has another rule or another place. */
public final class Reclassified {

    private static final Set<String> CLAIM_RULES = Set.of(Rule.UnfencedClaim.id(), Rule.UnfencedAcknowledgement.id());

    /** The errors that are now {@code UnverifiableEpoch} where the callee is only guessed. */
    private static final Set<String> GUESSED_RULES = Set.of(
            Rule.EpochNotFromClaim.id(),
            Rule.FencedResultIgnored.id(),
            Rule.FencedOutSwallowed.id(),
            Rule.UnfencedClaim.id());

    private final Map<BaselineEntry.Write, List<BaselineEntry>> byWrite;
    private final List<BaselineEntry> ofEpochs;
    private final Map<String, List<BaselineEntry>> byFingerprint;
    private final ToIntFunction<BaselineEntry> unused;
    private final RecordedNames recorded;
    private final SourceView view;

    /** The places at which each write has been accepted, so that a copy is not. */
    private final Map<BaselineEntry.Write, Set<Occurrence.Position>> accepted = new HashMap<>();

    /** @param unused tells how many of an entry's counts no other finding has taken */
    public Reclassified(
            Baseline baseline, ToIntFunction<BaselineEntry> unused, RecordedNames recorded, SourceView view) {
        this.recorded = recorded;
        this.view = view;
        this.byWrite = Stream.concat(ofRule(baseline, Rule.UnverifiableWrite), ofRule(baseline, Rule.UnfencedWrite))
                .collect(Collectors.groupingBy(BaselineEntry::write));
        this.ofEpochs = ofRule(baseline, Rule.EpochNotFromClaim).toList();
        this.byFingerprint = baseline.entries().stream().collect(Collectors.groupingBy(BaselineEntry::fingerprint));
        this.unused = unused;
    }

    private static Stream<BaselineEntry> ofRule(Baseline baseline, Rule rule) {
        return baseline.entries().stream()
                .filter(each ->
                        each.rule().equals(rule.id()) && each.owner().job().equals(Owner.ANY_CALLER));
    }

    /** Returns the entries that accept an occurrence. Each can accept several. */
    public List<BaselineEntry> entries(Occurrence found) {

        return Stream.of(ofStatement(found), ofOtherClaimRule(found), ofOtherReading(found), ofReports(found))
                .flatMap(each -> each)
                .toList();
    }

    /** Whether a statement grants a claim or ends one depends on how much of its statuses a release can read. */
    private Stream<BaselineEntry> ofOtherClaimRule(Occurrence found) {
        BaselineEntry today = found.entry();
        List<BaselineEntry> entries = byFingerprint.getOrDefault(today.fingerprint(), List.of()).stream()
                .filter(each -> !each.rule().equals(today.rule())
                        && isAlike(each.rule(), today.rule())
                        && each.write().equals(today.write())
                        && (coversCaller(each, today)
                                || (each.owner().isOfFinding() && today.rule().equals(Rule.UnverifiableEpoch.id()))))
                .toList();
        return atFreePlace(found, entries);
    }

    /** A statement that was read differently may have had another rule and end. A job needs its own entry. */
    private Stream<BaselineEntry> ofOtherReading(Occurrence found) {
        BaselineEntry today = found.entry();
        Finding finding = found.finding().finding();
        Set<String> rules = new HashSet<>(Set.of(Rule.UnparsableSql.id()));
        EarlierFindings.of(finding).forEach(each -> rules.add(each.rule().id()));
        List<String> fingerprints = new ArrayList<>(List.of(today.fingerprint()));
        // A further entry, as for a partner of the statement, has a fingerprint of its own.
        List<String> earlier =
                recorded.fingerprints(finding.table().orElse(""), finding).toList();
        if (earlier.contains(today.fingerprint())) {
            fingerprints.addAll(earlier);
        }
        for (String fingerprint : fingerprints) {
            List<BaselineEntry> entries = byFingerprint.getOrDefault(fingerprint, List.of()).stream()
                    .filter(each -> rules.contains(each.rule()) && isEarlierEntryOf(each, found))
                    .toList();
            List<BaselineEntry> free = atFreePlace(found, entries).toList();
            if (!free.isEmpty()) {
                return free.stream();
            }
        }
        return Stream.empty();
    }

    private static boolean isEarlierEntryOf(BaselineEntry entry, Occurrence found) {
        BaselineEntry today = found.entry();
        // An entry with today's rule and fingerprint is left to Pairing.
        if (entry.rule().equals(today.rule()) && entry.fingerprint().equals(today.fingerprint())) {
            return false;
        }
        if (!isInPlace(entry, found) && found.earlier().stream().noneMatch(old -> isInPlace(entry, old))) {
            return false;
        }
        return coversCaller(entry, today)
                || (entry.owner().isOfFinding() && !today.owner().isJob());
    }

    private static boolean coversCaller(BaselineEntry entry, BaselineEntry today) {
        return entry.caller().equals(today.caller()) || entry.owner().job().equals(Owner.ANY_CALLER);
    }

    private static boolean isInPlace(BaselineEntry entry, Occurrence found) {
        return entry.owner().source().equals(found.entry().owner().source())
                && entry.owner().writer().equals(found.entry().owner().writer());
    }

    private static boolean isAlike(String earlier, String today) {
        return earlier.equals(today)
                || (CLAIM_RULES.contains(earlier) && CLAIM_RULES.contains(today))
                || (GUESSED_RULES.contains(earlier) && today.equals(Rule.UnverifiableEpoch.id()));
    }

    /** The finding itself tells what was reported in its place. */
    private Stream<BaselineEntry> ofReports(Occurrence found) {
        EarlierReports reports = found.finding().finding().identity().earlier().orElse(null);
        if (reports instanceof EarlierReports.Makers makers) {
            return ofMakers(makers);
        }
        return reports instanceof EarlierReports.Moved moved ? ofEarlierReports(moved) : Stream.empty();
    }

    private Stream<BaselineEntry> ofEarlierReports(EarlierReports.Moved earlier) {
        List<List<BaselineEntry>> byReport = earlier.reports().stream()
                .map(report -> ofEarlierReport(report, earlier))
                .toList();
        if (earlier instanceof EarlierReports.EachWrite && byReport.stream().anyMatch(List::isEmpty)) {
            return Stream.empty();
        }
        // Pruning gives a finding its own rule only if the last entry is not that of a job.
        return byReport.stream()
                .flatMap(List::stream)
                .sorted(Comparator.comparing(each -> each.owner().isOfFinding()));
    }

    /** Returns the entries of an earlier report, if they accept it for all jobs that run the faulty code. */
    private List<BaselineEntry> ofEarlierReport(CallPaths.Write report, EarlierReports.Moved earlier) {
        CallPaths.Place place = report.write();
        List<BaselineEntry> entries = place.at().identity().code().stream()
                .flatMap(code ->
                        byFingerprint.getOrDefault(EntryHashes.of(report.table(), code.hash()), List.of()).stream())
                .filter(each -> isAlike(each.rule(), place.at().rule().id())
                        && (place.member().isEmpty() || isIn(each, place.member())))
                // A write may still be reported for one caller, and have its result ignored by another.
                .filter(each -> earlier instanceof EarlierReports.EachWrite || unused.applyAsInt(each) > 0)
                .toList();
        Set<String> owners = entries.stream().map(each -> each.owner().job()).collect(Collectors.toSet());
        return owners.contains(Owner.ANY_CALLER)
                        || (owners.contains(Owner.LISTED_JOBS) && owners.containsAll(earlier.jobs()))
                ? entries
                : List.of();
    }

    /**
     * A statement that could not be read, such as one with {@code {h-schema}}, now gets its real rule. A write under a
     * claim was reported for all callers, and now has paths, on which the claim may be checked.
     */
    private Stream<BaselineEntry> ofStatement(Occurrence found) {
        BaselineEntry.Write write = found.entry().write();
        List<BaselineEntry> entries = byWrite.getOrDefault(write, List.of()).stream()
                .filter(each -> !each.rule().equals(Rule.UnfencedWrite.id())
                        || found.path().isPresent())
                .toList();
        return atFreePlace(found, entries);
    }

    private Stream<BaselineEntry> atFreePlace(Occurrence found, List<BaselineEntry> candidates) {
        List<BaselineEntry> entries =
                candidates.stream().filter(each -> unused.applyAsInt(each) > 0).toList();
        if (entries.isEmpty()) {
            return Stream.empty();
        }
        Set<Occurrence.Position> places =
                accepted.computeIfAbsent(entries.get(0).write(), key -> new HashSet<>());
        if (places.size() < entries.stream().mapToLong(unused::applyAsInt).sum()) {
            places.add(found.position());
        }
        return places.contains(found.position()) ? entries.stream() : Stream.empty();
    }

    /** An epoch that is not the claim's was reported where its object is made, and now is where it is presented. */
    private Stream<BaselineEntry> ofMakers(EarlierReports.Makers makers) {
        List<BaselineEntry> free =
                ofEpochs.stream().filter(each -> unused.applyAsInt(each) > 0).toList();
        if (makers.reports().isEmpty()) {
            return free.stream().filter(each -> makers.candidates().stream().anyMatch(member -> isIn(each, member)));
        }
        // Each of these places had a finding of its own, so each needs an entry.
        List<BaselineEntry> taken = new ArrayList<>();
        for (CallPaths.Write maker : makers.reports()) {
            Optional<BaselineEntry> entry = free.stream()
                    .filter(each ->
                            isFor(each, maker.write()) && Collections.frequency(taken, each) < unused.applyAsInt(each))
                    .findFirst();
            if (entry.isEmpty()) {
                return Stream.empty();
            }
            taken.add(entry.get());
        }
        return taken.stream();
    }

    private boolean isFor(BaselineEntry entry, CallPaths.Place maker) {
        if (entry.isLegacy()) {
            return isIn(entry, maker.member());
        }
        return maker.at()
                        .identity()
                        .code()
                        .filter(code -> entry.fingerprint().equals(EntryHashes.of("", code.hash())))
                        .isPresent()
                && (isIn(entry, maker.member())
                        || (view.hasLostWrite(entry) && view.mayPassWrite(entry, maker.member())));
    }

    /** An entry of version 1 or 2 has no writer, so its file or its line must name the member's class. */
    private static boolean isIn(BaselineEntry entry, String member) {
        String type = member.replaceFirst("\\..*", "");
        return entry.isLegacy()
                ? ("/" + entry.path()).contains("/" + type + ".")
                        || entry.text().contains(type + "(")
                : entry.owner().writer().equals(member);
    }
}
