package dev.fencing.finding;

import dev.fencing.sql.syntax.StatementDigest;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The evidence for a finding about who runs a write: the calls from each entry point to the finding, and from there to
 * each write.
 *
 * @param entries the paths to the finding, the most telling first
 * @param writes the paths from the finding, the shortest first
 */
public record CallPaths(List<Entry> entries, List<Write> writes) {

    public CallPaths {
        entries = List.copyOf(entries);
        writes = List.copyOf(writes);
    }

    /**
     * A call or a write on a path.
     *
     * @param type the qualified name of the class that contains it
     * @param member the method as messages show it, such as {@code Stock.reserve}
     * @param text the text of its file, which is empty for compiled code
     * @param at a finding at this place, without a message
     */
    public record Place(String type, String member, String text, Finding at) {

        public boolean isCompiled() {
            return text.isEmpty();
        }

        @Override
        public String toString() {
            return member;
        }
    }

    /** What is known about the code in which a path begins. */
    public enum Origin {
        /** A job, or a method that a framework may run as one. */
        JOB,
        /** Code of another module, which is out of view. */
        UNSEEN,
        OTHER
    }

    /**
     * A job, as a baseline knows it.
     *
     * @param name such as {@code Nightly.run()}
     * @param evidence a hash by which it is recognised under another name: of its trigger, or else of its code
     * @param start tells it from other tasks of the same name in its file
     * @param isAlone whether its method has no overload, and registers no other task in the same way
     * @param fenced the jobs of its module that hold a lease, and so have no finding that shows them
     */
    public record Job(String name, String evidence, int start, boolean isAlone, List<Job> fenced) {}

    /**
     * A shortest path from an entry point, which ends at the finding.
     *
     * @param table the table that it is rejected for
     * @param others further places at which a stored baseline may have the same entry point
     * @param jobs the jobs that begin here. A method that registers tasks can begin several.
     * @param uncalled whether the path begins here only because no caller is in view
     */
    public record Entry(
            Origin origin, String table, List<Place> calls, List<Place> others, List<Job> jobs, boolean uncalled) {

        public Place first() {
            return calls.get(0);
        }
    }

    /**
     * A shortest path to a write, which begins at the finding.
     *
     * @param write the place that identifies the write. In generic code, that is the call that tells the entity.
     * @param sql the hash of its SQL, if the sources have that
     * @param others further places at which a stored baseline may have the same write
     * @param indirection the foreign keys and triggers through which it reaches the table
     */
    public record Write(
            String table,
            Place write,
            Optional<StatementDigest> sql,
            List<Place> calls,
            List<Place> others,
            Optional<Indirection> indirection) {

        /** Creates a write whose statement names the table. */
        public Write(String table, Place write, Optional<StatementDigest> sql, List<Place> calls, List<Place> others) {
            this(table, write, sql, calls, others, Optional.empty());
        }
    }

    /** Returns the paths of two findings at one position. */
    @SuppressWarnings("ReferenceEquality")
    public CallPaths and(CallPaths other) {
        return other == this
                ? this
                : new CallPaths(
                        Stream.concat(entries.stream(), other.entries.stream()).toList(),
                        Stream.concat(writes.stream(), other.writes.stream()).toList());
    }

    /** Returns a copy in which each path to a write goes on to the statements, in other files, that its end runs. */
    public CallPaths continuing(Function<Place, List<Place>> statements) {
        return new CallPaths(
                entries,
                writes.stream()
                        .map(write -> {
                            List<Place> more = statements.apply(
                                    write.calls().get(write.calls().size() - 1));
                            return new Write(
                                    write.table(),
                                    write.write(),
                                    write.sql(),
                                    Stream.concat(
                                                    write.calls().stream(),
                                                    more.stream().limit(1))
                                            .toList(),
                                    Stream.concat(
                                                    write.others().stream(),
                                                    more.stream().skip(1))
                                            .toList(),
                                    write.indirection()
                                            .or(() -> Indirection.ofAll(more.stream()
                                                    .map(Place::at)
                                                    .filter(each -> each.table().equals(Optional.of(write.table())))
                                                    .map(found ->
                                                            found.evidence().indirection()))));
                        })
                        .toList());
    }

    /** Returns the whole chain from an entry point to a write. */
    public static List<Place> chain(Entry entry, Write write) {
        return Stream.concat(entry.calls().stream().limit(entry.calls().size() - 1L), write.calls().stream())
                .toList();
    }

    /** Returns the chain from the first entry point to the first write. */
    public List<Place> chain() {
        return chain(entries.get(0), writes.get(0));
    }
}
