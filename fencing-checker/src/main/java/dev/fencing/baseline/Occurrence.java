package dev.fencing.baseline;

import dev.fencing.finding.CallPaths;
import dev.fencing.finding.CodeSummary;
import dev.fencing.finding.Finding;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What one count of an entry accepts: a statement as one job reaches it, or as other code does, a job's operation on an
 * entity, or a finding itself.
 *
 * @param entry the entry that would accept it
 * @param start the path from its job or other entry point
 * @param path its write, if the finding is about who runs that
 * @param earlier the occurrence that stood for it in version 3, if that was another
 */
public record Occurrence(
        BaselineEntry entry,
        Position position,
        CallPaths.Job job,
        Fingerprint finding,
        Optional<CallPaths.Entry> start,
        Optional<PathIdentity> path,
        Optional<Occurrence> earlier) {

    /** Tells a statement from copies of it, by the code that runs it and the place of its text. */
    public record Position(String type, String member, int call, String source, int statement) {
        static final Position NONE = new Position("", "", 0, "", 0);
    }

    /** It is the same for each path and finding that leads to one occurrence. */
    public record Id(
            BaselineEntry.Caller caller,
            int task,
            BaselineEntry.Identity identity,
            String writer,
            Position position,
            Optional<Finding> finding) {}

    public Id id() {
        return new Id(
                entry.caller(),
                job.start(),
                entry.identity(),
                entry.owner().writer(),
                position,
                entry.owner().isOfFinding() ? Optional.of(finding.finding()) : Optional.empty());
    }

    /** Keeps one of the occurrences with the same id, and prefers that of an error. */
    public static List<Occurrence> distinct(Stream<Occurrence> all) {
        Map<Id, Occurrence> byId = new LinkedHashMap<>();
        all.forEach(
                each -> byId.merge(each.id(), each, (one, other) -> one.entry().isWarning() ? other : one));
        return List.copyOf(byId.values());
    }

    /** Returns this occurrence in the place of one of version 3. */
    public Occurrence replacing(Occurrence old) {
        return new Occurrence(entry, position, job, finding, start, path, Optional.of(old));
    }

    /** Returns it as the write in one place, even if its entry is for all places. */
    public Occurrence inPlace() {
        return entry.isOfEntity() ? earlier.orElse(this) : this;
    }

    /** Returns the summary of its write, if that is in Java or Kotlin. */
    public Optional<CodeSummary> code() {
        return path.flatMap(each -> each.write().write().at().identity().code());
    }

    /** Returns the calls from its entry point to its write. */
    public List<CallPaths.Place> chain() {
        return path.map(each -> CallPaths.chain(each.entry(), each.write()))
                .or(() -> start.map(CallPaths.Entry::calls))
                .orElse(List.of());
    }
}
