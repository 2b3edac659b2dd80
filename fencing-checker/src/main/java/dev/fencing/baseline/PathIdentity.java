package dev.fencing.baseline;

import dev.fencing.finding.CallPaths;
import dev.fencing.finding.Finding;
import dev.fencing.sql.syntax.StatementDigest;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * One write, as reached by one job or by other code, wherever the finding about it is shown. Its fingerprint of version
 * 2 is the hash of the write, followed by the job, as in {@code 0fc66e4a…@Depot.tidy}, or by {@code @-} for other code.
 *
 * <p>The entry of a job is listed under the job's file, so that a check of that file decides whether it is still
 * needed.
 */
public record PathIdentity(Finding finding, CallPaths.Entry entry, CallPaths.Write write) {

    private static final String NO_JOB = "-";

    /** Returns the pairs of an entry point and a write that a finding stands for. */
    public static List<PathIdentity> of(Finding finding, CallPaths paths) {
        return paths.entries().stream()
                .flatMap(entry -> paths.writes().stream()
                        .filter(write -> write.table().equals(entry.table()))
                        .map(write -> new PathIdentity(finding, entry, write)))
                .toList();
    }

    /** Whether a fingerprint has this form. Others identify the statement at which a finding was shown. */
    public static boolean isOne(String fingerprint) {
        return fingerprint.contains("@");
    }

    public boolean isOfJob() {
        return entry.origin() == CallPaths.Origin.JOB;
    }

    /** Returns the file under which the baseline lists it. */
    public String path() {
        return isOfJob()
                ? entry.first().at().path()
                : write.write().isCompiled()
                        ? finding.path()
                        : write.write().at().path();
    }

    /** Returns the end of the fingerprint. */
    public String origin() {
        return "@" + (isOfJob() ? entry.first().member() : NO_JOB);
    }

    /** Returns the beginning of the fingerprint, which does not depend on what is wrong with the paths. */
    public String hash(Function<CallPaths.Place, Fingerprints> files) {
        return hash(write, files);
    }

    public static String hash(CallPaths.Write write, Function<CallPaths.Place, Fingerprints> files) {
        CallPaths.Place place = write.write();
        return StatementDigest.of(Stream.concat(
                        Stream.of(
                                write.table(),
                                place.type(),
                                write.sql().map(StatementDigest::hash).orElse("")),
                        place.isCompiled()
                                ? Stream.of(place.member())
                                : write.sql().filter(StatementDigest::complete).isPresent()
                                        ? Stream.empty()
                                        : files.apply(place).statement(place.at())))
                .hash();
    }

    /** Tells it from others with the same fingerprint, each of which uses up one count of an entry. */
    record Key(String path, String origin, String table, String type, String member, int start) {}

    public Key key() {
        CallPaths.Place place = write.write();
        return new Key(
                path(),
                origin(),
                write.table(),
                place.type(),
                place.member(),
                place.at().start());
    }

    /** Returns the line of the write, or of the finding if the write has no source. */
    public String text() {
        CallPaths.Place place = write.write().isCompiled() ? write.calls().get(0) : write.write();
        return BaselineEntry.text(place.text(), place.at().start());
    }
}
