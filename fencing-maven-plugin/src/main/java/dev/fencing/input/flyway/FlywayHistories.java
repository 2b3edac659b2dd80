package dev.fencing.input.flyway;

import dev.fencing.input.flyway.FlywayName.Kind;
import dev.fencing.input.flyway.FlywayName.Version;
import dev.fencing.input.format.TextFile;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Sorts the files of a Flyway location into histories. A history is the sequence of migrations that one database runs.
 *
 * <p>A location, including its subfolders, is normally one history. Two folders that hold the same version are
 * variants, usually for different databases ({@code db/migration/mysql}, {@code db/migration/postgresql}). Each variant
 * forms its own history, together with the files outside all variants. A Flyway baseline migration
 * ({@code B5__init.sql}) gives two histories: a new database runs the newest baseline and the later versions, and an
 * old database runs all versions.
 */
final class FlywayHistories {

    private FlywayHistories() {}

    /**
     * A migration file and the undo migrations ({@code U2__name.sql}) that revert it.
     *
     * @param file empty for undo migrations whose version is lower than that of every migration
     */
    record Run(Optional<TextFile> file, List<TextFile> undoing) {
        Run {
            undoing = List.copyOf(undoing);
        }
    }

    /** Returns each sequence in which Flyway may run these files. */
    static List<List<Run>> of(List<Named> named) {
        Set<List<Run>> histories = new LinkedHashSet<>();
        for (List<Named> variant : variants(named)) {
            histories.addAll(sequences(variant));
        }
        return histories.stream().filter(h -> !h.isEmpty()).toList();
    }

    /** A file and its parsed name. */
    record Named(TextFile file, FlywayName name) {

        private static final Comparator<Named> ORDER = Comparator.comparing(
                        (Named n) -> n.name().version())
                .thenComparing(n -> n.name().description())
                .thenComparing(n -> n.file().path());

        Slot slot() {
            return new Slot(name.kind(), name.version(), name.kind() == Kind.REPEATABLE ? name.description() : "");
        }
    }

    /** What Flyway identifies a migration by. Two files with the same slot cannot run on the same database. */
    private record Slot(Kind kind, Version version, String description) {}

    private static List<List<Named>> variants(List<Named> files) {
        Set<String> roots = variantRoots(files);
        if (roots.isEmpty()) {
            return List.of(files);
        }
        Map<String, List<Named>> variants = new TreeMap<>();
        List<Named> common = new ArrayList<>();
        for (Named file : files) {
            roots.stream()
                    .filter(root -> isWithin(file.file().folder(), root))
                    .max(Comparator.comparingInt(String::length))
                    .map(root -> variants.computeIfAbsent(root, r -> new ArrayList<>()))
                    .orElse(common)
                    .add(file);
        }
        for (List<Named> variant : variants.values()) {
            Set<Slot> taken = new HashSet<>();
            variant.forEach(n -> taken.add(n.slot()));
            common.stream().filter(n -> !taken.contains(n.slot())).forEach(variant::add);
        }
        return List.copyOf(variants.values());
    }

    /**
     * Returns the folders that hold alternative sets of migrations. If {@code db/mysql/a} and {@code db/h2/a} both
     * contain version 1, these are {@code db/mysql} and {@code db/h2}.
     */
    private static Set<String> variantRoots(List<Named> files) {
        Map<Slot, Set<String>> folders = new HashMap<>();
        for (Named file : files) {
            folders.computeIfAbsent(file.slot(), s -> new TreeSet<>())
                    .add(file.file().folder());
        }
        Set<String> roots = new TreeSet<>();
        for (Set<String> clashing : folders.values()) {
            if (clashing.size() > 1) {
                String shared =
                        clashing.stream().reduce(FlywayHistories::sharedFolder).orElse("");
                clashing.forEach(folder -> roots.add(childOf(shared, folder)));
            }
        }
        return roots;
    }

    private static String sharedFolder(String one, String other) {
        String shared = one;
        while (!isWithin(other, shared)) {
            shared = shared.contains("/") ? shared.substring(0, shared.lastIndexOf('/')) : "";
        }
        return shared;
    }

    /** Returns the direct child of {@code ancestor} that contains {@code folder}. */
    private static String childOf(String ancestor, String folder) {
        int from = ancestor.isEmpty() ? 0 : ancestor.length() + 1;
        int end = folder.indexOf('/', Math.min(from, folder.length()));
        return end < 0 ? folder : folder.substring(0, end);
    }

    private static boolean isWithin(String folder, String ancestor) {
        return ancestor.isEmpty() || folder.equals(ancestor) || folder.startsWith(ancestor + "/");
    }

    private static List<List<Run>> sequences(List<Named> files) {
        List<Named> versioned = ofKind(files, Kind.VERSIONED);
        List<Named> undoing = ofKind(files, Kind.UNDO);
        List<Named> repeatable = ofKind(files, Kind.REPEATABLE);
        List<List<Run>> sequences = new ArrayList<>();
        sequences.add(sequence(versioned, undoing, repeatable));
        ofKind(files, Kind.BASELINE).stream().max(Named.ORDER).ifPresent(baseline -> {
            List<Named> newer = new ArrayList<>(List.of(baseline));
            versioned.stream()
                    .filter(n -> n.name().version().compareTo(baseline.name().version()) > 0)
                    .forEach(newer::add);
            if (versioned.isEmpty()) {
                sequences.clear();
            }
            sequences.add(sequence(newer, undoing, repeatable));
        });
        return sequences;
    }

    /**
     * Lists the migrations in execution order, with the repeatable ones last. Each undo migration is attached to the
     * latest migration whose version is not higher than its own.
     */
    private static List<Run> sequence(List<Named> ordered, List<Named> undoing, List<Named> repeatable) {
        List<Run> sequence = new ArrayList<>();
        int undone = 0;
        for (int i = 0; i <= ordered.size(); i++) {
            List<TextFile> due = new ArrayList<>();
            while (undone < undoing.size() && (i == ordered.size() || isBefore(undoing.get(undone), ordered.get(i)))) {
                due.add(undoing.get(undone++).file());
            }
            Optional<TextFile> before =
                    i == 0 ? Optional.empty() : Optional.of(ordered.get(i - 1).file());
            if (before.isPresent() || !due.isEmpty()) {
                sequence.add(new Run(before, due));
            }
        }
        repeatable.forEach(n -> sequence.add(new Run(Optional.of(n.file()), List.of())));
        return sequence;
    }

    private static boolean isBefore(Named one, Named other) {
        return one.name().version().compareTo(other.name().version()) < 0;
    }

    private static List<Named> ofKind(List<Named> files, Kind kind) {
        return files.stream()
                .filter(n -> n.name().kind() == kind)
                .sorted(Named.ORDER)
                .toList();
    }
}
