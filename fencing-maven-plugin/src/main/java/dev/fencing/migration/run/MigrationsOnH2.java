package dev.fencing.migration.run;

import dev.fencing.driver.CheckConfig;
import dev.fencing.driver.Encoding;
import dev.fencing.input.config.ConfigSources;
import dev.fencing.input.config.Setting;
import dev.fencing.input.config.Settings;
import dev.fencing.input.file.FileTree;
import dev.fencing.input.file.InputLedger;
import dev.fencing.input.file.Location;
import dev.fencing.input.file.ResourceDirectory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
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
    private final List<Map<String, Setting>> all = new ArrayList<>();

    /** The configurations that tests use unless they choose a profile. */
    private final List<Map<String, Setting>> ofTests = new ArrayList<>();

    private MigrationsOnH2(String tool) {
        this.tool = tool;
    }

    /**
     * Whether the tests switch a migration tool off, and no configuration runs it on H2.
     *
     * @param tool the prefix of the tool's settings, such as {@code flyway}
     */
    static boolean areSwitchedOff(String tool, List<CheckConfig> modules) {
        MigrationsOnH2 settings = new MigrationsOnH2(tool);
        modules.forEach(settings::read);
        return settings.all.stream().anyMatch(settings::isOffInTests)
                && settings.all.stream()
                        .noneMatch(each ->
                                namesH2(each) && settings.switchingOff(each).isEmpty());
    }

    private void read(CheckConfig module) {
        List<Map<String, Setting>> tests =
                configurations(module, Stream.of(module.project().folder().resolve("src/test/resources")));
        ofTests.add(tests.get(0));
        all.addAll(tests);
        all.addAll(configurations(module, module.project().resources().stream().map(ResourceDirectory::path)));
    }

    private static List<Map<String, Setting>> configurations(CheckConfig module, Stream<Path> folders) {
        InputLedger ledger = new InputLedger(module.root(), Encoding.named(module.encoding()), module.project());
        List<Path> files = folders.filter(Files::isDirectory)
                .flatMap(folder -> FileTree.of(new Location(folder, false), ledger).stream())
                .toList();
        return ConfigSources.read(files, ledger).configurations();
    }

    /** Any other profile may be that of production, or of only a few tests. */
    private boolean isOffInTests(Map<String, Setting> configuration) {
        return switchingOff(configuration)
                .filter(setting -> ofTests.contains(configuration)
                        || namesH2(configuration)
                        || setting.origin().file().name().startsWith("application-test."))
                .isPresent();
    }

    private Optional<Setting> switchingOff(Map<String, Setting> configuration) {
        Optional<Setting> excluded = Optional.ofNullable(configuration.get("spring.autoconfigure.exclude"))
                .filter(setting -> setting.value().toLowerCase(Locale.ROOT).contains("." + tool + "autoconfiguration"));
        return excluded.or(() -> Settings.of(tool, List.of(configuration))
                .get(0)
                .option("enabled")
                .filter(setting -> setting.withDefaults().equalsIgnoreCase("false")));
    }

    private static boolean namesH2(Map<String, Setting> configuration) {
        return configuration.values().stream()
                .anyMatch(setting -> setting.withDefaults().startsWith("jdbc:h2:"));
    }
}
