package dev.fencing.baseline.match;

import dev.fencing.baseline.BaselineEntry;
import dev.fencing.baseline.BaselineEntry.Owner;
import dev.fencing.baseline.EntityEntries;
import dev.fencing.baseline.Occurrence;
import dev.fencing.baseline.SourceView;
import dev.fencing.baseline.earlier.EarlierForms;
import dev.fencing.finding.CallPaths;
import dev.fencing.finding.CodeSummary;
import dev.fencing.finding.Finding;
import dev.fencing.finding.Indirection;
import dev.fencing.finding.Rule;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Accepts a path of which a run sees only one end. It uses up no entry.
 *
 * <ul>
 *   <li>A write whose callers are out of view is accepted if the baseline holds it for some caller.
 *   <li>A statement that javac cannot read is accepted if its caller has an entry for the table that javac cannot read
 *       either. The plugin then compares the statements.
 * </ul>
 */
final class OutOfView {

    private record Writer(String source, String member, String table) {
        static Writer of(BaselineEntry entry) {
            return new Writer(entry.owner().source(), entry.owner().writer(), entry.table());
        }
    }

    private final SourceView view;
    private final Pairing pairing;
    private final Map<Writer, List<BaselineEntry>> byWriter;
    private final Map<String, List<BaselineEntry>> byTable;

    /** The places at which each write has been accepted, so that a copy is not. */
    private final Map<BaselineEntry.Write, Set<Occurrence.Position>> accepted = new HashMap<>();

    OutOfView(List<BaselineEntry> entries, Pairing pairing, SourceView view) {
        List<BaselineEntry> ofPaths =
                entries.stream().filter(each -> !each.owner().isOfFinding()).toList();
        this.view = view;
        this.pairing = pairing;
        this.byWriter = ofPaths.stream().collect(Collectors.groupingBy(Writer::of));
        this.byTable = ofPaths.stream().collect(Collectors.groupingBy(BaselineEntry::table));
    }

    /** Returns the entries that accept an occurrence which has none of its own. */
    List<BaselineEntry> entries(Occurrence found) {
        return Stream.of(
                        ofStatement(found), ofEntity(found), ofStatementWithoutRunner(found), ofUnreadStatements(found))
                .flatMap(Function.identity())
                .toList();
    }

    private Stream<BaselineEntry> ofStatement(Occurrence occurrence) {
        Occurrence found = occurrence.inPlace();
        BaselineEntry own = found.entry();
        List<BaselineEntry> holders = byWriter.getOrDefault(Writer.of(own), List.of()).stream()
                .filter(each -> each.fingerprint().equals(own.fingerprint())
                        ? mayBeCaller(each, found) && (each.owner().isJob() || pairing.unused(each) > 0)
                        : each.text().equals(own.text()) && mayPassPart(each, found))
                .toList();
        Set<Occurrence.Position> places = accepted.computeIfAbsent(own.write(), key -> new HashSet<>());
        if (places.size() < holders.stream().mapToLong(BaselineEntry::count).sum()) {
            places.add(found.position());
        }
        return places.contains(found.position()) ? holders.stream() : Stream.empty();
    }

    private Stream<BaselineEntry> ofEntity(Occurrence found) {
        String writer = found.inPlace().entry().owner().writer();
        return Stream.concat(EntityEntries.possibleFingerprints(found), EarlierForms.coarseFingerprint(found).stream())
                .distinct()
                .flatMap(fingerprint -> pairing.entries(BaselineEntry.Identity.ofJobs(fingerprint)))
                .filter(each -> view.isOneModule()
                        // javac may not see where a saved object is made, or that a method was extracted.
                        ? mayBeCaller(each, found)
                                || each.caller().equals(found.entry().caller())
                        : mayBeCaller(each, found)
                                && (each.owner().methods().isEmpty()
                                        || each.owner().methods().contains(writer)));
    }

    /** A script, say, is reported where it stands once the job that ran it has been deleted. */
    private Stream<BaselineEntry> ofStatementWithoutRunner(Occurrence found) {
        BaselineEntry own = found.entry();
        Finding finding = found.finding().finding();
        boolean needsRunner = finding.identity().code().isEmpty()
                || finding.evidence()
                        .indirection()
                        .filter(Indirection.WithoutRunner.class::isInstance)
                        .isPresent();
        return own.owner().isOfFinding() && finding.rule() == Rule.UnfencedWrite && needsRunner
                ? pairing.entries(BaselineEntry.Identity.ofJobs(own.fingerprint()))
                        .filter(each -> each.owner().source().equals(own.owner().source())
                                && (view.isOneModule() || pairing.unused(each) > 0))
                : Stream.empty();
    }

    private Stream<BaselineEntry> ofUnreadStatements(Occurrence found) {
        if (!view.isOneModule() || !isUnread(found)) {
            return Stream.empty();
        }
        BaselineEntry own = found.entry();
        String writer = found.earlier().orElse(found).entry().owner().writer();
        // Without the body of a setter, the attribute that it changes is unknown.
        boolean lacksAttribute = found.code()
                .filter(code -> code.opaque() && !code.sql().isEmpty())
                .isPresent();
        return byTable.getOrDefault(own.table(), List.of()).stream()
                .filter(each -> mayBeCaller(each, found)
                        || (own.owner().isJob()
                                ? each.caller().equals(own.caller())
                                : each.owner().job().equals(Owner.NO_JOB)))
                .filter(each -> each.isOfEntity()
                        || view.isUnread(each.owner().source())
                        || (lacksAttribute && each.owner().writer().equals(writer)));
    }

    private static boolean isUnread(Occurrence found) {
        return found.code().filter(CodeSummary::opaque).isPresent()
                || found.path().stream()
                        .flatMap(each -> each.write().calls().stream())
                        .anyMatch(CallPaths.Place::isCompiled);
    }

    /** Whether the owner of an entry may have passed a part of the statement, which its fingerprint then covers. */
    private boolean mayPassPart(BaselineEntry entry, Occurrence found) {
        boolean lacksPart = found.path()
                .flatMap(each -> each.write().sql())
                .filter(sql -> !sql.complete())
                .isPresent();
        // A finding does not tell which of its callers passes which part.
        Stream<CallPaths.Entry> starts = found.entry().owner().isJob()
                ? found.start().stream()
                : found.finding().finding().evidence().paths().stream().flatMap(paths -> paths.entries().stream());
        return lacksPart
                && (view.isOneModule() || (entry.owner().isJob() && pairing.unused(entry) > 0))
                && starts.anyMatch(start -> mayBeCaller(entry, start));
    }

    private boolean mayBeCaller(BaselineEntry entry, Occurrence found) {
        return found.start().filter(start -> mayBeCaller(entry, start)).isPresent();
    }

    /**
     * Whether the owner of an entry may be the caller that a path lacks. In the whole build, a method without a caller
     * is either what a deleted job has left behind, or new.
     */
    private boolean mayBeCaller(BaselineEntry entry, CallPaths.Entry start) {
        return start.origin() == CallPaths.Origin.UNSEEN
                || (start.uncalled() && (view.isOneModule() || pairing.unused(entry) > 0));
    }
}
