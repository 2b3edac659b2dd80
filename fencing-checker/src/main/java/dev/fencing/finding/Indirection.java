package dev.fencing.finding;

import dev.fencing.sql.syntax.StatementDigest;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Says that a finding does not stand at the statement which writes its table, and what lies between the two.
 *
 * <pre>{@code
 * DELETE FROM orders WHERE expired                       -- an IndirectWrite of order_line
 * FOREIGN KEY (id) REFERENCES orders ON DELETE CASCADE   -- its Link
 * }</pre>
 *
 * <p>If a build has accepted the link, or the place at which a statement is set up, the write is only a warning.
 */
public sealed interface Indirection {

    /** Returns the ids of the foreign keys and triggers that finally write the fenced table. */
    default Set<String> links() {
        return Set.of();
    }

    /** Returns the places at which the statements are set up, unless they have an allowance. */
    default List<CallPaths.Write> setUps() {
        return List.of();
    }

    /** Returns a sentence for the message of a write. */
    default String explanation() {
        return "";
    }

    /** Returns the value for two findings or writes as one, which is of this kind. */
    default Indirection and(Indirection other) {
        return this;
    }

    /** Returns the value for several writes as one, which is empty if one of them is direct. */
    static Optional<Indirection> ofAll(Stream<Optional<Indirection>> writes) {
        return writes.reduce((one, other) -> one.flatMap(first -> other.map(first::and)))
                .orElse(Optional.empty());
    }

    /**
     * A write of another table that the database passes on, or a call that runs a statement which is set up elsewhere.
     */
    record IndirectWrite(Set<String> links, String explanation, List<CallPaths.Write> setUps) implements Indirection {

        /**
         * Returns the value for running a statement that is set up at a place, and that has the value {@code own}
         * there.
         */
        public static IndirectWrite ofStored(
                CallPaths.Place place, Optional<StatementDigest> sql, Optional<Indirection> own, boolean allowed) {
            String where = "The statement is in " + place.member();
            if (allowed) {
                return new IndirectWrite(Set.of(), where + ", where it is allowed for every caller.", List.of());
            }
            CallPaths.Write setUp =
                    new CallPaths.Write(place.at().table().orElse(""), place, sql, List.of(place), List.of());
            return new IndirectWrite(
                    own.map(Indirection::links).orElse(Set.of()),
                    where + "." + own.map(each -> " " + each.explanation()).orElse(""),
                    List.of(setUp));
        }

        @Override
        public IndirectWrite and(Indirection other) {
            return new IndirectWrite(
                    linksOf(this, other),
                    explanation,
                    Stream.concat(setUps.stream(), other.setUps().stream()).toList());
        }
    }

    /** A foreign key or a trigger. */
    record Link(Set<String> links) implements Indirection {
        @Override
        public Link and(Indirection other) {
            return new Link(linksOf(this, other));
        }
    }

    /** A foreign key or a trigger whose writers are checked, so that its own finding is not shown. */
    record FollowedLink(Set<String> links) implements Indirection {
        @Override
        public FollowedLink and(Indirection other) {
            return new FollowedLink(linksOf(this, other));
        }
    }

    /** A statement that is reported where it is set up, so that accepting it accepts whatever runs it. */
    record WithoutRunner() implements Indirection {
        @Override
        public String explanation() {
            return "The statement is only set up here, and not all code that runs it is known.";
        }
    }

    /** An epoch that is put into an object of another module, of which javac cannot see whether it is presented. */
    record UnseenUse() implements Indirection {}

    private static Set<String> linksOf(Indirection one, Indirection other) {
        return Stream.concat(one.links().stream(), other.links().stream()).collect(Collectors.toUnmodifiableSet());
    }
}
