package dev.fencing.rule;

import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Ties a write that the database passes on to a fenced table to the foreign keys and triggers that do so. Releases up
 * to 0.4.0 reported those instead of the write. So if a build has accepted them, the write is only a warning. This type
 * is internal.
 *
 * @param links identify the foreign keys and triggers that finally write the fenced table
 * @param explanation a sentence for the message of a write
 */
public record Indirection(Role role, Set<String> links, String explanation) {

    /** What a finding with this value is about. */
    public enum Role {
        /** A write of another table. */
        WRITE,
        /** A foreign key or a trigger. */
        LINK,
        /** A foreign key or a trigger whose writers are checked, so that its own finding is not shown. */
        FOLLOWED_LINK
    }

    public Indirection {
        links = Set.copyOf(links);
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

    public boolean isWrite() {
        return role == Role.WRITE;
    }

    public Indirection and(Indirection other) {
        return new Indirection(
                role, Stream.concat(links.stream(), other.links.stream()).collect(Collectors.toSet()), explanation);
    }
}
