package dev.fencing.input.flyway;

import dev.fencing.finding.Migration;
import dev.fencing.input.config.ConfiguredLocations;
import dev.fencing.input.config.Setting;
import dev.fencing.input.config.Settings;
import dev.fencing.input.file.InputLedger;
import dev.fencing.input.file.MigrationStep;
import dev.fencing.input.file.Region;
import dev.fencing.input.file.ReportPath;
import dev.fencing.input.flyway.FlywayHistories.MigrationFile;
import dev.fencing.input.format.DialectChoice;
import dev.fencing.input.format.PropertiesFile;
import dev.fencing.input.format.TextFile;
import dev.fencing.input.script.CodeStrings;
import dev.fencing.java.values.strings.BootValues;
import dev.fencing.sql.SqlSource;
import dev.fencing.sql.SqlText;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads a project's Flyway migrations once for each Flyway configuration, such as each Spring profile. */
public final class FlywayReader {

    /** Matches the names of Flyway callback scripts, such as {@code afterMigrate__seed}. */
    private static final Pattern CALLBACK = Pattern.compile("(?:before|after)[A-Z].*");

    private static final Pattern DDL = Pattern.compile("(?i)\\s*+(?:create|alter)\\s++table\\s");

    /** Flyway's configured prefixes and separator apply only to SQL files, so a Java migration uses the defaults. */
    private static final FlywayConfig JAVA_NAMING =
            new FlywayConfig(Settings.of("flyway", List.of()).get(0));

    private static final MigrationStep.Overtaking REPEATABLE_RUNS_LAST = new MigrationStep.Overtaking(
            false,
            "A repeatable migration starts the protection, so an existing database runs new versions afterwards.",
            "If every database ran this migration before, add this finding to the baseline. Otherwise start the"
                    + " protection in a versioned migration before it.");

    private final InputLedger ledger;
    private final DialectChoice dialects;

    /** The files in each configuration's {@code flyway.locations}. The set is empty if that option is not set. */
    private final Map<FlywayConfig, Set<Path>> locations = new LinkedHashMap<>();

    private final Set<Path> inCallbackLocations = new LinkedHashSet<>();

    /** The Java migrations with their names. {@link #histories} finds them. */
    private final Map<Path, FlywayName> javaNames = new HashMap<>();

    public FlywayReader(List<Map<String, Setting>> documents, InputLedger ledger, DialectChoice dialects) {
        this.ledger = ledger;
        this.dialects = dialects;
        for (Settings settings : Settings.of("flyway", documents)) {
            locations.put(new FlywayConfig(settings), new LinkedHashSet<>(files(settings, "locations")));
            inCallbackLocations.addAll(files(settings, "callbackLocations"));
        }
    }

    private List<Path> files(Settings settings, String option) {
        return settings.option(option)
                .filter(setting -> ledger.project().exists())
                .map(setting -> ConfiguredLocations.files(setting, ledger))
                .orElse(List.of());
    }

    /** Returns the files in the configured locations of migrations and callbacks. */
    public List<Path> configuredFiles() {
        return Stream.concat(locations.values().stream().flatMap(Set::stream), inCallbackLocations.stream())
                .distinct()
                .toList();
    }

    /** Returns the callbacks among them. */
    public List<Path> callbackFiles() {
        return configuredFiles().stream()
                .filter(file ->
                        CALLBACK.matcher(String.valueOf(file.getFileName())).matches())
                .toList();
    }

    /**
     * Whether Flyway runs a file of this name as SQL, either as a migration ({@code V1__init.sql}) or as a callback
     * ({@code afterMigrate.sql}).
     */
    public boolean isSql(String fileName) {
        return locations.keySet().stream()
                .anyMatch(config -> config.stem(fileName)
                        .filter(stem -> isRun(config, stem))
                        .isPresent());
    }

    /**
     * Whether a file is named like a Flyway migration or callback, whatever its extension, such as
     * {@code V2__load.ps1}.
     */
    public boolean isNamedAsMigration(String fileName) {
        return locations.keySet().stream().anyMatch(config -> isRun(config, fileName.replaceFirst("\\.[^.]*$", "")));
    }

    private static boolean isRun(FlywayConfig config, String stem) {
        return config.name(stem).isPresent() || CALLBACK.matcher(stem).matches();
    }

    /** Picks the Flyway migrations from these SQL and Java files, and returns each sequence in which they may run. */
    public List<List<MigrationStep>> histories(List<TextFile> all) {
        List<TextFile> sources = all.stream().filter(FlywayReader::isJava).toList();
        FlywayInJava java = new FlywayInJava(sources);
        Set<Path> configured = new HashSet<>(configuredFiles());
        for (TextFile file : sources) {
            JAVA_NAMING
                    .name(FlywayInJava.className(file))
                    .filter(name -> java.isMigration(
                            file, configured.contains(file.file()) || FlywayInstances.IN_DEFAULT_LOCATION.test(file)))
                    .ifPresent(name -> javaNames.put(file.file(), name));
        }
        List<TextFile> files = all.stream()
                .filter(file -> locations.keySet().stream()
                        .anyMatch(config -> name(config, file).isPresent()))
                .toList();
        List<List<MigrationStep>> histories = new ArrayList<>();
        FlywayInstances.of(files, locations, java)
                .forEach((config, groups) ->
                        groups.forEach(group -> histories.addAll(histories(config, group.stream()))));
        return MigrationStep.distinct(histories);
    }

    private List<List<MigrationStep>> histories(FlywayConfig config, Stream<TextFile> files) {
        List<MigrationFile> named = files.flatMap(
                        file -> name(config, file).map(name -> new MigrationFile(file, name)).stream())
                .toList();
        return FlywayHistories.of(named).stream()
                .map(runs -> runs.stream().map(run -> step(config, run)).toList())
                .toList();
    }

    /** Returns where the versioned migrations among these files are kept and how they are named. */
    public FlywayLayout layout(List<TextFile> files, List<List<MigrationStep>> histories) {
        Map<Path, String> versions = new TreeMap<>();
        FlywayConfig naming = locations.keySet().iterator().next();
        for (FlywayConfig config : locations.keySet()) {
            for (TextFile file : files) {
                Optional<String> version = name(config, file)
                        .filter(name ->
                                name.kind() == FlywayName.Kind.VERSIONED || name.kind() == FlywayName.Kind.BASELINE)
                        .map(FlywayName::writtenVersion);
                if (version.isPresent() && versions.putIfAbsent(file.file(), version.get()) == null && !isJava(file)) {
                    naming = config;
                }
            }
        }
        return FlywayLayout.of(naming, locations.keySet(), versions, histories, ledger);
    }

    /** Returns the SQL of Flyway's {@code initSql} setting, which runs on each new connection. */
    public List<SqlSource> initSql() {
        return locations.keySet().stream()
                .flatMap(config -> config.settings().option("initSql").stream())
                .distinct()
                // Skip properties and YAML files: ValueFiles already checks the SQL in all their values.
                .filter(setting -> !setting.origin().file().extension().matches("properties|ya?ml"))
                .map(setting -> {
                    Region origin = setting.origin();
                    SqlText text = SqlText.builder()
                            .append(origin.comments())
                            .appendAt(setting.value(), origin.start())
                            .build();
                    return new SqlSource(
                            origin.file().path(),
                            text,
                            dialects.of(origin.file().path(), text));
                })
                .toList();
    }

    /**
     * Returns the SQL of a Flyway callback such as {@code afterMigrate.sql}, or an empty list if the file is not a
     * callback. There are several results if Flyway configurations give the file's placeholders different values.
     */
    public List<SqlSource> callback(TextFile file) {
        Set<String> seen = new HashSet<>();
        return CALLBACK.matcher(file.name()).matches()
                ? locations.keySet().stream()
                        .map(config -> source(config, file))
                        .filter(source -> seen.add(source.text().text()))
                        .toList()
                : List.of();
    }

    private Optional<FlywayName> name(FlywayConfig config, TextFile file) {
        return isJava(file)
                ? Optional.ofNullable(javaNames.get(file.file()))
                : config.stem(file.name()).flatMap(config::name);
    }

    private MigrationStep step(FlywayConfig config, FlywayHistories.Run run) {
        Optional<TextFile> java = run.file().filter(FlywayReader::isJava);
        boolean repeatable = run.file()
                .flatMap(file -> name(config, file))
                .filter(name -> name.kind() == FlywayName.Kind.REPEATABLE)
                .isPresent();
        List<SqlSource> texts = java.map(this::tableDefinitions)
                .orElseGet(() ->
                        run.file().map(file -> source(config, file)).stream().toList());
        List<SqlSource> undoing = run.undoing().stream()
                .filter(file -> !isJava(file))
                .map(file -> source(config, file))
                .toList();
        Migration.Timing ofVersioned = config.outOfOrder() ? Migration.Timing.OUT_OF_ORDER : Migration.Timing.IN_ORDER;
        boolean inTransaction = run.file()
                .map(file -> scriptSettings(file).get("executeInTransaction"))
                .or(() -> config.settings().value("executeInTransaction"))
                .filter(BootValues::isFalse)
                .isEmpty();
        return new MigrationStep(
                run.file().map(TextFile::name).orElse("undo"),
                texts,
                undoing,
                repeatable ? Migration.Timing.REPEATED : ofVersioned,
                java.map(TextFile::path).stream().toList(),
                run.file().flatMap(file -> FlywayLayout.database(file.folder())),
                inTransaction,
                repeatable ? Optional.of(REPEATABLE_RUNS_LAST) : Optional.empty());
    }

    /**
     * Returns the {@code CREATE TABLE} and {@code ALTER TABLE} strings of a Java migration. They are needed to track
     * the schema, since they may add an epoch column. The migration's writes are left to the Java analysis.
     */
    private List<SqlSource> tableDefinitions(TextFile file) {
        return CodeStrings.matching(
                file, false, dialects, text -> DDL.matcher(text.text()).lookingAt());
    }

    private SqlSource source(FlywayConfig config, TextFile discovered) {
        Map<String, String> own = scriptSettings(discovered);
        Function<String, Optional<String>> setting = name ->
                Optional.ofNullable(own.get(name)).or(() -> config.settings().value(name));
        TextFile file =
                ledger.load(discovered.file(), setting.apply("encoding")).orElse(discovered);
        ledger.analysed(file);
        SqlText text = ledger.project().filter(file.file(), SqlText.of(file.text()));
        if (setting.apply("placeholderReplacement").filter(BootValues::isFalse).isEmpty()) {
            text = config.replacePlaceholders(text);
        }
        return new SqlSource(file.path(), text, dialects.of(file.path(), text));
    }

    /**
     * Reads a script's own configuration file, such as {@code V2__x.sql.conf}, which overrides Flyway's settings for
     * it.
     */
    private Map<String, String> scriptSettings(TextFile script) {
        Map<String, String> settings = new HashMap<>();
        Optional.of(ReportPath.resolve(script.file().resolveSibling(""), script.name() + ".conf"))
                .filter(Files::isRegularFile)
                .flatMap(ledger::load)
                .ifPresent(file -> {
                    ledger.analysedSettings(file);
                    PropertiesFile.entries(file.text())
                            .forEach(entry -> settings.put(
                                    entry.getKey(), entry.getValue().text().strip()));
                });
        return settings;
    }

    private static boolean isJava(TextFile file) {
        return file.extension().equals("java");
    }
}
