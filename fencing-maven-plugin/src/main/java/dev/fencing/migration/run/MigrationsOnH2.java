package dev.fencing.migration.run;

import dev.fencing.driver.CheckConfig;
import dev.fencing.input.config.ConfigSources;
import dev.fencing.input.config.Setting;
import dev.fencing.input.config.Settings;
import dev.fencing.input.file.FileTree;
import dev.fencing.input.file.Location;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Tells whether the migrations are kept away from H2. Many tests let Hibernate create their schema on H2, because the
 * migrations are written for the production database.
 */
final class MigrationsOnH2 {
    private final String tool;
    private final CheckConfig module;
    private final Path testFolder;

    private MigrationsOnH2(String tool, CheckConfig module) {
        this.tool = tool;
        this.module = module;
        this.testFolder = module.project().folder().resolve("src/test/resources");
    }

    /** What one configuration shows. */
    private enum Use {
        SWITCHED_OFF,
        MAY_RUN_ON_H2,
        UNKNOWN
    }

    /**
     * Whether the tests switch a migration tool off, and no configuration runs it on H2.
     *
     * @param tool the prefix of the tool's settings, such as {@code flyway}
     */
    static boolean areSwitchedOff(String tool, List<CheckConfig> modules) {
        List<Use> uses = modules.stream()
                .flatMap(module -> new MigrationsOnH2(tool, module).uses())
                .toList();
        return uses.contains(Use.SWITCHED_OFF) && !uses.contains(Use.MAY_RUN_ON_H2);
    }

    private Stream<Use> uses() {
        // A test resource hides the application's resource of the same name.
        Map<Path, Path> files = new HashMap<>();
        module.project().resources().forEach(directory -> addFiles(directory.path(), files));
        Stream<Map<String, Setting>> outsideTests =
                configurations(files).stream().filter(each -> !isOfTestProfile(each));
        addFiles(testFolder, files);
        return Stream.concat(outsideTests, configurations(files).stream()).map(this::useIn);
    }

    private void addFiles(Path folder, Map<Path, Path> files) {
        if (Files.isDirectory(folder)) {
            FileTree.of(new Location(folder, false), module.newLedger())
                    .forEach(file -> files.put(folder.relativize(file), file));
        }
    }

    private List<Map<String, Setting>> configurations(Map<Path, Path> files) {
        return ConfigSources.read(files.values(), module.newLedger()).configurations();
    }

    private Use useIn(Map<String, Setting> configuration) {
        Optional<Setting> off = switchingOff(configuration);
        if (off.isEmpty()) {
            // Without a URL, a test gets an embedded database.
            boolean isOnInTests = enabled(configuration)
                    .filter(on -> isOfTests(on) || isOfTestProfile(configuration))
                    .isPresent();
            return isOnInTests || namesH2(configuration) ? Use.MAY_RUN_ON_H2 : Use.UNKNOWN;
        }
        // Any other profile may be that of production, or of only a few tests.
        boolean isOfAllTests =
                isOfTests(off.get()) && off.get().origin().file().name().startsWith("application.");
        return isOfAllTests || isOfTestProfile(configuration) || namesH2(configuration)
                ? Use.SWITCHED_OFF
                : Use.UNKNOWN;
    }

    private boolean isOfTests(Setting setting) {
        return setting.origin().file().file().startsWith(testFolder);
    }

    private static boolean isOfTestProfile(Map<String, Setting> configuration) {
        Setting activated = configuration.get("spring.config.activate.on-profile");
        return (activated != null && activated.items().contains("test"))
                || configuration.values().stream()
                        .anyMatch(each -> each.origin().file().name().startsWith("application-test."));
    }

    private Optional<Setting> enabled(Map<String, Setting> configuration) {
        return Settings.of(tool, List.of(configuration)).get(0).option("enabled");
    }

    private Optional<Setting> switchingOff(Map<String, Setting> configuration) {
        Optional<Setting> excluded = Optional.ofNullable(configuration.get("spring.autoconfigure.exclude"))
                .filter(setting -> setting.value().toLowerCase(Locale.ROOT).contains("." + tool + "autoconfiguration"));
        return excluded.or(() ->
                enabled(configuration).filter(setting -> setting.withDefaults().equalsIgnoreCase("false")));
    }

    private static boolean namesH2(Map<String, Setting> configuration) {
        return configuration.values().stream()
                .anyMatch(setting -> setting.withDefaults().startsWith("jdbc:h2:"));
    }
}
