package dev.fencing.rule;

import dev.fencing.sql.StatementDigest;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Ties a write that the database passes on to a fenced table to the foreign keys and triggers that do so. Releases up
 * to 0.4.0 reported those instead of the write. So if a build has accepted them, the write is only a warning.
 *
 * <p>The same holds for a statement that is set up in one place and run in another, which releases up to 0.5.0 reported
 * where it is set up.
 *
 * @param setUps the places at which such statements are set up, unless they have an allowance
 * @param links identify the foreign keys and triggers that finally write the fenced table
 * @param explanation a sentence for the message of a write
 */
public record Indirection(Role role, Set<String> links, String explanation, List<CallPaths.Write> setUps) {

    public static final Indirection WITHOUT_RUNNER = new Indirection(
            Role.WITHOUT_RUNNER,
            Set.of(),
            "The statement is only set up here, and not all code that runs it is known.");

    /** What a finding with this value is about. */
    public enum Role {
        /** A write of another table. */
        WRITE,
        /** A foreign key or a trigger. */
        LINK,
        /** A foreign key or a trigger whose writers are checked, so that its own finding is not shown. */
        FOLLOWED_LINK,
        /** A statement that is reported where it is set up, so that accepting it accepts whatever runs it. */
        WITHOUT_RUNNER,
        /**
         * An epoch that is presented in an object which no claim has returned. Releases up to 0.7.0 reported where such
         * an object is made, and the links name the members that may do so. The set-ups are the places at which the
         * presenting code or its callees are known to.
         */
        FOREIGN_EPOCH,
        /**
         * A fault for which release 0.9.0 reported each of the set-ups, which are the writes behind it. The links name
         * the jobs that run the faulty code.
         */
        FORMER_WRITES,
        /** The same for a fault that an earlier release reported at any one of the set-ups. */
        FORMER_PLACE,
        /** An epoch that is put into an object of another module, of which javac cannot see whether it is presented. */
        UNSEEN_USE
    }

    public Indirection {
        links = Set.copyOf(links);
    }

    public Indirection(Role role, Set<String> links, String explanation) {
        this(role, links, explanation, List.of());
    }

    /**
     * Returns the value for running a statement that is set up at a place, and that has the value {@code own} there.
     */
    public static Indirection ofStored(
            CallPaths.Place place, Optional<StatementDigest> sql, Optional<Indirection> own, boolean allowed) {
        String where =
                "The statement is in " + place.member() + (allowed ? ", where it is allowed for every caller." : ".");
        return allowed
                ? new Indirection(Role.WRITE, Set.of(), where)
                : new Indirection(
                        Role.WRITE,
                        own.map(Indirection::links).orElse(Set.of()),
                        where + own.map(each -> " " + each.explanation).orElse(""),
                        List.of(new CallPaths.Write(
                                place.at().table().orElse(""), place, sql, List.of(place), List.of())));
    }

    /** Returns the value for a finding in whose place an earlier release made other reports, if there are some. */
    public static Optional<Indirection> ofFormer(Role role, Stream<CallPaths.Write> reports) {
        return Optional.of(new Indirection(role, Set.of(), "", reports.toList()))
                .filter(each -> !each.setUps().isEmpty());
    }

    public static Indirection ofLink(String link) {
        return new Indirection(Role.LINK, Set.of(link), "");
    }

    /** Returns the value for several writes as one, which is empty if one of them is direct. */
    public static Optional<Indirection> ofAll(Stream<Optional<Indirection>> writes) {
        return writes.reduce((one, other) -> one.flatMap(first -> other.map(first::and)))
                .orElse(Optional.empty());
    }

    public Indirection followed() {
        return new Indirection(Role.FOLLOWED_LINK, links, explanation);
    }

    public boolean isFormer() {
        return role == Role.FORMER_WRITES || role == Role.FORMER_PLACE;
    }

    public boolean isWrite() {
        return role == Role.WRITE;
    }

    public Indirection and(Indirection other) {
        return new Indirection(
                role,
                Stream.concat(links.stream(), other.links.stream()).collect(Collectors.toSet()),
                explanation,
                Stream.concat(setUps.stream(), other.setUps.stream()).toList());
    }
}
