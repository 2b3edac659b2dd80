package dev.fencing.report;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What a check read and what it left out, so that a check that saw nothing is not mistaken for a clean one.
 *
 * @param tables the declared tables
 * @param withoutEpochColumn those that the schema creates without their epoch column
 * @param counts the number of inputs of each kind
 * @param unreadable the number of files that could not be read completely
 * @param opaque database objects that may write and cannot be read, each with the reason
 * @param notes warnings about the configuration or the run
 * @param sqlFiles the paths of the migrations and scripts
 * @param inputs the status of each file and skipped part
 * @param guards the state of the guards, as far as it is shown
 * @param lacksClassPath whether the sources use libraries, and there was no class path to look them up
 */
public record Coverage(
        List<String> tables,
        Set<String> withoutEpochColumn,
        Map<Kind, Integer> counts,
        int unreadable,
        List<String> opaque,
        List<String> notes,
        List<Input> inputs,
        Set<String> sqlFiles,
        Overrides overrides,
        GuardStatus guards,
        boolean lacksClassPath) {

    /** The kinds of input that the summary counts. */
    public enum Kind {
        MIGRATION("migration"),
        SCRIPT("SQL script"),
        MAPPER("mapper file"),
        JAVA("Java file"),
        KOTLIN("Kotlin file"),
        OTHER("other file"),
        DEFINITION("database definition");

        private final String noun;

        Kind(String noun) {
            this.noun = noun;
        }
    }

    /** What happened to an input. */
    public enum Status {
        ANALYSED,
        EXCLUDED,
        UNREAD
    }

    /** A file or a part of one. If it was analysed, the reason tells how its SQL was read. */
    public record Input(String path, Status status, String reason, boolean wasRead) {

        public Input(String path, Status status, String reason) {
            this(path, status, reason, status != Status.EXCLUDED);
        }

        /** Returns its line in {@code inputs.txt}. */
        public String line() {
            return path + "\t" + status.name().toLowerCase(Locale.ROOT) + (reason.isEmpty() ? "" : "\t" + reason);
        }
    }

    public Coverage {
        tables = List.copyOf(tables);
        withoutEpochColumn = Set.copyOf(withoutEpochColumn);
        counts = Map.copyOf(counts);
        opaque = List.copyOf(opaque);
        notes = List.copyOf(notes);
        inputs = List.copyOf(inputs);
    }

    Coverage withNote(String note) {
        List<String> all = Stream.concat(notes.stream(), Stream.of(note)).toList();
        return new Coverage(
                tables,
                withoutEpochColumn,
                counts,
                unreadable,
                opaque,
                all,
                inputs,
                sqlFiles,
                overrides,
                guards,
                lacksClassPath);
    }

    public int count(Kind kind) {
        return counts.getOrDefault(kind, 0);
    }

    /** Whether no input was found, not even an unreadable or excluded one. */
    public boolean nothing() {
        return unreadable == 0
                && !analysedAny()
                && overrides.excluded().values().stream().allMatch(List::isEmpty);
    }

    /** Describes what was read: {@code 3 migrations, 1 SQL script and 12 Java files}. */
    public String scanned() {
        List<String> parts = Stream.of(Kind.values())
                .filter(kind -> count(kind) > 0)
                .map(kind -> CountPhrases.of(count(kind), kind.noun))
                .toList();
        if (parts.isEmpty()) {
            return "nothing";
        }
        int last = parts.size() - 1;
        return last == 0 ? parts.get(0) : String.join(", ", parts.subList(0, last)) + " and " + parts.get(last);
    }

    /** Whether at least one input was analysed, rather than excluded or unreadable. */
    public boolean analysedAny() {
        return counts.values().stream().anyMatch(count -> count > 0);
    }
}
