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
     * One step of a Flyway history: a migration file, and the undo migrations ({@code U2__name.sql}) that may run after
     * it.
     *
     * @param file the migration; empty for a first step that holds only undo migrations older than every migration
     */
    record Run(Optional<TextFile> file, List<TextFile> undoing) {
        Run {
            undoing = List.copyOf(undoing);
        }
    }

    /** Returns each sequence in which Flyway may run these files. */
    static List<List<Run>> of(List<MigrationFile> named) {
        Set<List<Run>> histories = new LinkedHashSet<>();
        for (List<MigrationFile> variant : variants(named)) {
            histories.addAll(sequences(variant));
        }
        return histories.stream().filter(h -> !h.isEmpty()).toList();
    }

    /** A file and its parsed name. */
    record MigrationFile(TextFile file, FlywayName name) {

        private static final Comparator<MigrationFile> ORDER = Comparator.comparing(
                        (MigrationFile n) -> n.name().version())
                .thenComparing(n -> n.name().description())
                .thenComparing(n -> n.file().path());

        MigrationId id() {
            return new MigrationId(
                    name.kind(), name.version(), name.kind() == Kind.REPEATABLE ? name.description() : "");
        }
    }

    /**
     * The identity of a Flyway migration: its kind and version or, for a repeatable migration, its description. Two
     * files with the same identity cannot run on the same database.
     */
    record MigrationId(Kind kind, Version version, String description) {}

    private static List<List<MigrationFile>> variants(List<MigrationFile> files) {
        Set<String> roots = variantRoots(files);
        if (roots.isEmpty()) {
            return List.of(files);
        }
        Map<String, List<MigrationFile>> variants = new TreeMap<>();
        List<MigrationFile> common = new ArrayList<>();
        for (MigrationFile file : files) {
            roots.stream()
                    .filter(root -> isWithin(file.file().folder(), root))
                    .max(Comparator.comparingInt(String::length))
                    .map(root -> variants.computeIfAbsent(root, r -> new ArrayList<>()))
                    .orElse(common)
                    .add(file);
        }
        for (List<MigrationFile> variant : variants.values()) {
            Set<MigrationId> taken = new HashSet<>();
            variant.forEach(n -> taken.add(n.id()));
            common.stream().filter(n -> !taken.contains(n.id())).forEach(variant::add);
        }
        return List.copyOf(variants.values());
    }

    /**
     * Returns the folders that hold alternative sets of migrations. If {@code db/mysql/a} and {@code db/h2/a} both
     * contain version 1, these are {@code db/mysql} and {@code db/h2}.
     */
    private static Set<String> variantRoots(List<MigrationFile> files) {
        Map<MigrationId, Set<String>> folders = new HashMap<>();
        for (MigrationFile file : files) {
            folders.computeIfAbsent(file.id(), s -> new TreeSet<>())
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

    private static List<List<Run>> sequences(List<MigrationFile> files) {
        List<MigrationFile> versioned = ofKind(files, Kind.VERSIONED);
        List<MigrationFile> undoing = ofKind(files, Kind.UNDO);
        List<MigrationFile> repeatable = ofKind(files, Kind.REPEATABLE);
        List<List<Run>> sequences = new ArrayList<>();
        sequences.add(sequence(versioned, undoing, repeatable));
        ofKind(files, Kind.BASELINE).stream().max(MigrationFile.ORDER).ifPresent(baseline -> {
            List<MigrationFile> newer = new ArrayList<>(List.of(baseline));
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
     * migration of the same version or, if there is none, to the nearest earlier migration.
     */
    private static List<Run> sequence(
            List<MigrationFile> ordered, List<MigrationFile> undoing, List<MigrationFile> repeatable) {
        List<Run> sequence = new ArrayList<>();
        int undone = 0;
        for (int i = 0; i <= ordered.size(); i++) {
            List<TextFile> attached = new ArrayList<>();
            while (undone < undoing.size() && (i == ordered.size() || isBefore(undoing.get(undone), ordered.get(i)))) {
                attached.add(undoing.get(undone++).file());
            }
            Optional<TextFile> before =
                    i == 0 ? Optional.empty() : Optional.of(ordered.get(i - 1).file());
            if (before.isPresent() || !attached.isEmpty()) {
                sequence.add(new Run(before, attached));
            }
        }
        repeatable.forEach(n -> sequence.add(new Run(Optional.of(n.file()), List.of())));
        return sequence;
    }

    private static boolean isBefore(MigrationFile one, MigrationFile other) {
        return one.name().version().compareTo(other.name().version()) < 0;
    }

    private static List<MigrationFile> ofKind(List<MigrationFile> files, Kind kind) {
        return files.stream()
                .filter(n -> n.name().kind() == kind)
                .sorted(MigrationFile.ORDER)
                .toList();
    }
}
