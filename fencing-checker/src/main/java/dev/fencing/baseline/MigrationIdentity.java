package dev.fencing.baseline;

import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Tells migrations apart as their tools do: by the version in the name of a file, or by the id of a changeSet. A
 * statement that moves to another migration runs again, on live data, so it does not take its entry along.
 */
public final class MigrationIdentity {

    private static final String CHANGE_SET = "changeSet ";

    private static final Pattern VERSION = Pattern.compile("([A-Za-z]{0,3}\\d++(?:[._-]\\d++){0,20}+)[-_.].*");

    /** The name of a Flyway callback or repeatable migration, up to its description. */
    private static final Pattern EVENT =
            Pattern.compile("((?:before|after)[A-Z][A-Za-z]++|createSchema|R)(?:__.*)?\\.sql");

    /** The id of a changeSet in formatted SQL, in XML, and in YAML or JSON. */
    private static final Pattern ID = Pattern.compile("--[ \\t]{0,9}+(?i:changeset)[ \\t]++(\\S{1,300})"
            + "|<(?:\\w{1,40}:)?changeSet\\b[^>]{0,2000}?\\sid\\s*+=\\s*+[\"']([^\"']{1,300})"
            + "|changeSet[\"']?\\s*+:(?s:.){0,2000}?\\bid[\"']?\\s*+:\\s*+[\"']?([^\\s,\"'}]{1,300})");

    private final NavigableMap<Integer, String> changeSets = new TreeMap<>();

    /** Finds the changeSets of a file. It is lexical, so that entries do not depend on the version of a reader. */
    public MigrationIdentity(CharSequence text) {
        ID.matcher(text)
                .results()
                .forEach(found -> IntStream.rangeClosed(1, found.groupCount())
                        .mapToObj(found::group)
                        .filter(Objects::nonNull)
                        .forEach(id -> changeSets.put(found.start(), CHANGE_SET + BaselineEntry.printable(id))));
    }

    /** Returns the changeSet at a position, as the writer of an entry. */
    public Optional<String> changeSet(int position) {
        return Optional.ofNullable(changeSets.floorEntry(position)).map(Map.Entry::getValue);
    }

    /** Whether the statement of an entry would be run anew by the migration in which {@code heir} stands. */
    public static boolean runsAgain(BaselineEntry entry, BaselineEntry heir) {
        String writer = entry.owner().writer();
        if (writer.startsWith(CHANGE_SET) || heir.owner().writer().startsWith(CHANGE_SET)) {
            return !writer.equals(heir.owner().writer());
        }
        if (version(entry).isPresent() && version(heir).isEmpty() && heir.path().endsWith(".sql")) {
            // Without its version, nothing says that the statement has already run.
            return true;
        }
        // Flyway runs a baseline migration only on an empty database.
        return version(heir)
                .filter(own -> !own.startsWith("B") && !version(entry).equals(Optional.of(own)))
                .isPresent();
    }

    private static Optional<String> version(BaselineEntry entry) {
        String file = entry.path().substring(entry.path().lastIndexOf('/') + 1);
        return Stream.of(VERSION, EVENT)
                .map(each -> each.matcher(file))
                .filter(Matcher::matches)
                .map(name -> name.group(1).replace('_', '.'))
                .findFirst();
    }
}
