package dev.fencing.baseline;

import dev.fencing.baseline.BaselineEntry.Owner;
import dev.fencing.rule.CallPaths;
import dev.fencing.rule.Indirection;
import dev.fencing.rule.Rule;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the entries that release 0.7.0 and earlier ones wrote for what now has another rule or another place. */
final class Reclassified {

    private final Map<BaselineEntry.Write, List<BaselineEntry>> byWrite;
    private final List<BaselineEntry> ofEpochs;
    private final ToIntFunction<BaselineEntry> unused;
    private final SourceView view;

    /** The places at which each write has been accepted, so that a copy is not. */
    private final Map<BaselineEntry.Write, Set<Occurrence.Position>> accepted = new HashMap<>();

    /** @param unused tells how many of an entry's counts no other finding has taken */
    Reclassified(Baseline baseline, ToIntFunction<BaselineEntry> unused, SourceView view) {
        this.view = view;
        this.byWrite = Stream.concat(ofRule(baseline, Rule.UnverifiableWrite), ofRule(baseline, Rule.UnfencedWrite))
                .collect(Collectors.groupingBy(BaselineEntry::write));
        this.ofEpochs = ofRule(baseline, Rule.EpochNotFromClaim).toList();
        this.unused = unused;
    }

    private static Stream<BaselineEntry> ofRule(Baseline baseline, Rule rule) {
        return baseline.entries().stream()
                .filter(each ->
                        each.rule().equals(rule.id()) && each.owner().job().equals(Owner.ANY_CALLER));
    }

    /** Returns the entries that accept an occurrence. Each can accept several. */
    List<BaselineEntry> entries(Occurrence found) {
        return Stream.concat(ofStatement(found), ofForeignEpoch(found)).toList();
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
                .filter(each -> unused.applyAsInt(each) > 0)
                .toList();
        Set<Occurrence.Position> places = accepted.computeIfAbsent(write, key -> new HashSet<>());
        if (places.size() < entries.stream().mapToLong(unused::applyAsInt).sum()) {
            places.add(found.position());
        }
        return places.contains(found.position()) ? entries.stream() : Stream.empty();
    }

    /** An epoch that is not the claim's was reported where its object is made, and now is where it is presented. */
    private Stream<BaselineEntry> ofForeignEpoch(Occurrence found) {
        return found.finding().finding().indirection().stream()
                .filter(each -> each.role() == Indirection.Role.FOREIGN_EPOCH)
                .flatMap(this::ofMakers);
    }

    private Stream<BaselineEntry> ofMakers(Indirection makers) {
        List<BaselineEntry> free =
                ofEpochs.stream().filter(each -> unused.applyAsInt(each) > 0).toList();
        if (makers.setUps().isEmpty()) {
            return free.stream().filter(each -> makers.links().stream().anyMatch(member -> isIn(each, member)));
        }
        // Each of these places had a finding of its own, so each needs an entry.
        List<BaselineEntry> taken = new ArrayList<>();
        for (CallPaths.Write maker : makers.setUps()) {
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
                        .code()
                        .filter(code -> entry.fingerprint().equals(Occurrences.hash("", code.hash())))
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
