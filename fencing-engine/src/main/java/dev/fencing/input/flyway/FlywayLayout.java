package dev.fencing.input.flyway;

import dev.fencing.input.config.ConfiguredLocations;
import dev.fencing.input.config.Setting;
import dev.fencing.input.config.Settings;
import dev.fencing.input.file.FileTree;
import dev.fencing.input.file.InputLedger;
import dev.fencing.input.file.Location;
import dev.fencing.input.file.MigrationStep;
import dev.fencing.java.values.strings.BootValues;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * Where a module keeps its Flyway migrations and how it names them, for Maven goals that generate a migration.
 *
 * @param versions the version of each versioned or baseline migration, as written in its file name
 * @param testVersions lists the versions that migrations in the test resources use
 * @param locations the configured locations, or else the default one
 * @param settings each {@code flyway.locations} setting
 * @param baselineVersion the version up to which Flyway skips migrations on an existing database
 * @param fileName makes a file name from a version and a description
 */
public record FlywayLayout(
        Map<Path, String> versions,
        Supplier<List<String>> testVersions,
        List<List<MigrationStep>> histories,
        List<Folders> locations,
        List<Setting> settings,
        Optional<String> baselineVersion,
        BiFunction<String, String, String> fileName) {

    /**
     * The placeholder in a Flyway location that Spring Boot replaces with the database's name, such as {@code mysql}.
     */
    public static final String VENDOR = "{vendor}";

    /** The location that Flyway reads if none is configured. */
    public static final String DEFAULT_LOCATION = "classpath:db/migration";

    private static final Pattern DATABASE = Pattern.compile("postgres(?:ql)?|mysql|mariadb|h2|oracle|sqlserver|sqlite");

    /**
     * One entry of {@code flyway.locations}.
     *
     * @param name the entry as it is written, such as {@code classpath:db/migration}
     * @param folders the folders that it refers to, ignoring the part from a wildcard or {@link #VENDOR} on
     * @param inEveryProfile whether every Flyway configuration of the module lists it
     */
    public record Folders(String name, List<Path> folders, boolean inEveryProfile) {

        public boolean contains(Path file) {
            return folders.stream().anyMatch(file::startsWith);
        }
    }

    static FlywayLayout of(
            FlywayConfig naming,
            Collection<FlywayConfig> configs,
            Map<Path, String> versions,
            List<List<MigrationStep>> histories,
            InputLedger ledger) {
        List<Setting> settings = configs.stream()
                .flatMap(config -> config.settings().option("locations").stream())
                .distinct()
                .toList();
        List<List<String>> lists =
                new ArrayList<>(settings.stream().map(Setting::items).toList());
        if (settings.stream().allMatch(setting -> setting.origin().file().name().startsWith("application-"))) {
            lists.add(List.of(DEFAULT_LOCATION));
        }
        List<Folders> locations = lists.stream()
                .flatMap(List::stream)
                .distinct()
                .map(name -> new Folders(
                        name,
                        ConfiguredLocations.folders(name, ledger),
                        lists.stream().allMatch(list -> list.contains(name))))
                .toList();
        Settings own = naming.settings();
        Optional<String> baseline = own.value("baselineOnMigrate")
                .filter(value -> !BootValues.isFalse(value))
                .map(any -> own.value("baselineVersion").orElse("1"))
                .filter(version -> version.matches("[0-9]++(?:[._][0-9]++)*+"));
        return new FlywayLayout(
                versions,
                () -> testVersions(naming, ledger),
                histories,
                locations,
                settings,
                baseline,
                naming::fileName);
    }

    private static List<String> testVersions(FlywayConfig naming, InputLedger ledger) {
        Path folder = ledger.project().folder().resolve("src/test/resources");
        return FileTree.of(new Location(folder, false), ledger.separate()).stream()
                .flatMap(file -> naming.stem(String.valueOf(file.getFileName())).flatMap(naming::name).stream())
                .filter(name -> name.kind() == FlywayName.Kind.VERSIONED)
                .map(FlywayName::writtenVersion)
                .toList();
    }

    /** Compares two versions as Flyway does. */
    public static int compare(String one, String other) {
        return FlywayName.Version.of(one).compareTo(FlywayName.Version.of(other));
    }

    /** Returns the last database name in a folder's path, such as {@code mysql} for {@code db/mysql/2024}. */
    public static Optional<String> database(String relativeFolder) {
        Optional<String> nearest = Optional.empty();
        for (String name : relativeFolder.split("/", -1)) {
            String word = name.toLowerCase(Locale.ROOT);
            if (DATABASE.matcher(word).matches()) {
                nearest = Optional.of(word.startsWith("postgres") ? "postgresql" : word);
            }
        }
        return nearest;
    }
}
