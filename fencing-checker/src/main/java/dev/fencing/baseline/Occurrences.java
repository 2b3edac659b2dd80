package dev.fencing.baseline;

import dev.fencing.baseline.BaselineEntry.Owner;
import dev.fencing.rule.CallPaths;
import dev.fencing.rule.CallPaths.Place;
import dev.fencing.rule.CodeSummary;
import dev.fencing.rule.Finding;
import dev.fencing.sql.Chars;
import dev.fencing.sql.StatementDigest;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Divides findings into {@linkplain Occurrence occurrences}, and computes their fingerprints of version 3. */
final class Occurrences {

    private static final int HASH_LENGTH = 20;
    private static final CallPaths.Job NO_JOB = new CallPaths.Job(Owner.NO_JOB, "", 0, false, List.of());

    /** A statement that a write runs, wherever its text is. */
    private record Statement(String fingerprint, String text, String source, List<Object> position) {}

    private final UnaryOperator<String> names;
    private final Map<String, Fingerprints> files = new HashMap<>();
    private final IdentityHashMap<CallPaths.Write, List<Statement>> statements = new IdentityHashMap<>();

    /** @param names converts the paths of findings to those of the baseline */
    Occurrences(UnaryOperator<String> names) {
        this.names = names;
    }

    /** Keeps one of the occurrences with the same id, and prefers that of an error. */
    static List<Occurrence> distinct(Stream<Occurrence> all) {
        Map<List<Object>, Occurrence> byId = new LinkedHashMap<>();
        all.forEach(
                each -> byId.merge(each.id(), each, (one, other) -> one.entry().isWarning() ? other : one));
        return List.copyOf(byId.values());
    }

    Stream<Occurrence> of(Fingerprint fingerprint) {
        Finding finding = fingerprint.finding();
        if (finding.paths().isPresent()) {
            return PathIdentity.of(finding, finding.paths().get()).stream().flatMap(each -> of(fingerprint, each));
        }
        String table = finding.table().orElse("");
        Statement statement = statement(table, finding, fingerprint.text(), fingerprint::current);
        Owner owner = new Owner(
                Owner.ANY_CALLER, "", finding.code().map(CodeSummary::member).orElse(""), statement.source());
        return Stream.of(new Occurrence(
                entry(finding.path(), finding, table, statement, owner),
                List.of(statement.position(), finding.end(), finding.message()),
                NO_JOB,
                fingerprint,
                Optional.empty()));
    }

    private Stream<Occurrence> of(Fingerprint fingerprint, PathIdentity path) {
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
                                        new Owner(
                                                job.name(),
                                                shortened(job.evidence()),
                                                at.member(),
                                                statement.source())),
                                List.of(at.type(), at.member(), at.at().start(), statement.position()),
                                job,
                                fingerprint,
                                Optional.of(path))));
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
                                ? new Statement(hash(write.table(), each.member()), each.member(), "", List.of())
                                : statement(
                                        write.table(),
                                        each.at(),
                                        each.text(),
                                        () -> file(each).of(each.at()).current()))
                        .distinct()
                        .toList();
    }

    /** @param otherwise the hash of version 2, which depends on no name outside Java and Kotlin */
    private Statement statement(String table, Finding at, CharSequence source, Supplier<String> otherwise) {
        return new Statement(
                hash(table, at.code().map(CodeSummary::hash).orElseGet(otherwise)),
                at.code()
                        .map(CodeSummary::sql)
                        .or(() -> at.statement().map(StatementDigest::text))
                        .filter(sql -> !sql.isEmpty())
                        .map(sql -> BaselineEntry.printable(sql.replaceAll("\\s+", " ")))
                        .orElseGet(() -> BaselineEntry.text(source, at.start())),
                names.apply(at.path()),
                List.of(at.path(), at.start()));
    }

    private BaselineEntry entry(String path, Finding finding, String table, Statement statement, Owner owner) {
        return new BaselineEntry(
                names.apply(path),
                finding.rule().id(),
                statement.fingerprint(),
                1,
                statement.text(),
                BaselineEntry.CURRENT,
                table,
                owner);
    }

    private static String hash(String table, String code) {
        return shortened(StatementDigest.of(Stream.of(table, code)).hash());
    }

    static String shortened(String hash) {
        return hash.substring(0, Math.min(hash.length(), HASH_LENGTH));
    }

    /** Splitting a file into tokens takes time, and many paths pass through the same files. */
    Fingerprints file(Place place) {
        return files.computeIfAbsent(place.at().path(), path -> new Fingerprints(path, Chars.of(place.text())));
    }
}
