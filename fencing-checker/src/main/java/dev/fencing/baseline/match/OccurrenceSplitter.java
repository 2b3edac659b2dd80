package dev.fencing.baseline.match;

import dev.fencing.baseline.BaselineEntry;
import dev.fencing.baseline.BaselineEntry.Owner;
import dev.fencing.baseline.EntityEntries;
import dev.fencing.baseline.EntryHashes;
import dev.fencing.baseline.Fingerprint;
import dev.fencing.baseline.Fingerprints;
import dev.fencing.baseline.MigrationIdentity;
import dev.fencing.baseline.Occurrence;
import dev.fencing.baseline.Occurrence.Position;
import dev.fencing.baseline.PathIdentity;
import dev.fencing.baseline.earlier.RecordedNames;
import dev.fencing.finding.CallPaths;
import dev.fencing.finding.CallPaths.Place;
import dev.fencing.finding.CodeSummary;
import dev.fencing.finding.Finding;
import dev.fencing.finding.Interleaving;
import dev.fencing.sql.syntax.StatementDigest;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Divides findings into {@linkplain Occurrence occurrences}, and computes their fingerprints. */
public final class OccurrenceSplitter {
    private static final CallPaths.Job NO_JOB = new CallPaths.Job(Owner.NO_JOB, "", 0, false, List.of());

    /** A statement that a write runs, wherever its text is. */
    private record Statement(String fingerprint, String text, String source, int start) {}

    private final UnaryOperator<String> names;
    private final RecordedNames recorded;
    private final Map<String, Fingerprints> files = new HashMap<>();
    private final Map<String, MigrationIdentity> migrations = new HashMap<>();
    private final IdentityHashMap<CallPaths.Write, List<Statement>> statements = new IdentityHashMap<>();

    /** @param names converts the paths of findings to those of the baseline */
    OccurrenceSplitter(UnaryOperator<String> names, RecordedNames recorded) {
        this.names = names;
        this.recorded = recorded;
    }

    Stream<Occurrence> of(Fingerprint fingerprint) {
        Finding finding = fingerprint.finding();
        return finding.evidence()
                .paths()
                .map(paths -> PathIdentity.of(finding, paths).stream().flatMap(each -> ofPath(fingerprint, each)))
                .orElseGet(() -> ofFinding(fingerprint).flatMap(this::withPartners));
    }

    /**
     * A fault between statements has an occurrence for each partner, so that a new partner is reported. One more says
     * that the partners are listed. A stored entry without that one accepts all partners.
     */
    private Stream<Occurrence> withPartners(Occurrence own) {
        BaselineEntry entry = own.entry();
        Optional<Interleaving> order = own.finding().finding().evidence().order();
        if (order.isEmpty()
                || !entry.owner().isOfFinding()
                || (recorded.has(entry.fingerprint()) && !recorded.has(EntryHashes.of(entry.fingerprint(), "")))) {
            return Stream.of(own);
        }
        return Stream.concat(
                Stream.of(own, withPartner(own, "", "only with the listed statements")),
                order.get().partners().stream()
                        .map(partner -> withPartner(own, partner.hash(), "with " + partner.text())));
    }

    private static Occurrence withPartner(Occurrence own, String partner, String text) {
        BaselineEntry entry = own.entry();
        return new Occurrence(
                new BaselineEntry(
                        entry.path(),
                        entry.rule(),
                        EntryHashes.of(entry.fingerprint(), partner),
                        1,
                        BaselineEntry.printable(text),
                        entry.version(),
                        entry.table(),
                        entry.owner()),
                own.position(),
                NO_JOB,
                own.finding(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    /** A finding that is the same whoever runs its code has an occurrence of its own, and one for each job. */
    private Stream<Occurrence> ofFinding(Fingerprint fingerprint) {
        Finding finding = fingerprint.finding();
        String table = finding.table().orElse("");
        Statement statement = statement(table, finding, fingerprint.quotableText(), fingerprint::current);
        Position position = new Position("", "", 0, statement.source(), statement.start());
        String member = finding.identity().code().map(CodeSummary::member).orElse("");
        BiFunction<String, String, Occurrence> own = (callers, writer) -> new Occurrence(
                entry(finding.path(), finding, table, statement, new Owner(callers, "", writer, statement.source())),
                position,
                NO_JOB,
                fingerprint,
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
        Occurrence forAnyCaller = own.apply(Owner.ANY_CALLER, member);
        if (finding.identity().code().isEmpty()) {
            return Stream.of(migrations
                    .computeIfAbsent(finding.path(), path -> new MigrationIdentity(fingerprint.text()))
                    .changeSet(finding.start())
                    .map(changeSet -> own.apply(Owner.ANY_CALLER, changeSet).replacing(forAnyCaller))
                    .orElse(forAnyCaller));
        }
        Optional<List<CallPaths.Entry>> starts = finding.identity().code().get().jobs();
        if (starts.isEmpty()) {
            return Stream.of(forAnyCaller);
        }
        Stream<Occurrence> ofJobs = starts.get().stream()
                .flatMap(start -> start.jobs().stream().map(job -> {
                    String path = start.first().at().path();
                    BaselineEntry entry = entry(path, finding, table, statement, owner(job, member, statement));
                    return new Occurrence(
                            entry, position, job, fingerprint, Optional.of(start), Optional.empty(), Optional.empty());
                }));
        return Stream.concat(Stream.of(own.apply(Owner.LISTED_JOBS, member)), ofJobs)
                .map(each -> each.replacing(forAnyCaller));
    }

    private Stream<Occurrence> ofPath(Fingerprint fingerprint, PathIdentity path) {
        CallPaths.Write write = path.write();
        Place at = write.write();
        List<CallPaths.Job> jobs =
                path.entry().jobs().isEmpty() ? List.of(NO_JOB) : path.entry().jobs();
        return statements.computeIfAbsent(write, this::statements).stream()
                .flatMap(statement -> jobs.stream()
                        .map(job -> new Occurrence(
                                entry(
                                        path.path(),
                                        path.finding(),
                                        write.table(),
                                        statement,
                                        owner(job, at.member(), statement)),
                                new Position(
                                        at.type(), at.member(), at.at().start(), statement.source(), statement.start()),
                                job,
                                fingerprint,
                                Optional.of(path.entry()),
                                Optional.of(path),
                                Optional.empty())))
                .map(EntityEntries::of);
    }

    private static Owner owner(CallPaths.Job job, String writer, Statement statement) {
        return new Owner(job.name(), EntryHashes.shortened(job.evidence()), writer, statement.source());
    }

    /** A write that runs statements of a mapper file, a script or another class is identified by those. */
    private List<Statement> statements(CallPaths.Write write) {
        Stream<Place> inMapper = Stream.concat(
                        Stream.of(write.calls().get(write.calls().size() - 1)), write.others().stream())
                .filter(each -> !each.isCompiled() && !each.at().path().matches(".*\\.(?:java|kt)"))
                .filter(each -> each.at().table().orElse(write.table()).equals(write.table()));
        Stream<Place> stored = write.indirection().stream()
                .flatMap(each -> each.setUps().stream())
                .map(CallPaths.Write::write);
        List<Place> elsewhere = Stream.concat(inMapper, stored).toList();
        return (elsewhere.isEmpty() ? List.of(write.write()) : elsewhere)
                .stream()
                        .map(each -> each.isCompiled()
                                ? new Statement(
                                        EntryHashes.of(recorded.table(write.table()), each.member()),
                                        each.member(),
                                        "",
                                        0)
                                : statement(
                                        write.table(),
                                        each.at(),
                                        each.text(),
                                        () -> file(each).of(each.at()).current()))
                        .distinct()
                        .toList();
    }

    /** @param otherwise the hash of version 2, which depends on no name outside Java and Kotlin */
    private Statement statement(String table, Finding at, String source, Supplier<String> otherwise) {
        Optional<CodeSummary> code =
                at.identity().code().filter(each -> !each.hash().isEmpty());
        String today = EntryHashes.of(
                recorded.table(table), code.map(CodeSummary::hash).orElseGet(otherwise));
        return new Statement(
                recorded.fingerprints(table, at).findFirst().orElse(today),
                code.map(CodeSummary::sql)
                        .or(() -> at.identity().statement().map(StatementDigest::text))
                        .filter(sql -> !sql.isEmpty())
                        .map(sql -> BaselineEntry.printable(sql.replaceAll("\\s+", " ")))
                        .orElseGet(() -> BaselineEntry.text(source, at.start())),
                names.apply(at.path()),
                at.start());
    }

    private BaselineEntry entry(String path, Finding finding, String table, Statement statement, Owner owner) {
        return new BaselineEntry(
                names.apply(path),
                finding.rule().id(),
                statement.fingerprint(),
                1,
                statement.text(),
                BaselineEntry.CURRENT,
                recorded.table(table),
                owner);
    }

    /** Splitting a file into tokens takes time, and many paths pass through the same files. */
    Fingerprints file(Place place) {
        return files.computeIfAbsent(place.at().path(), path -> new Fingerprints(path, place.text()));
    }
}
