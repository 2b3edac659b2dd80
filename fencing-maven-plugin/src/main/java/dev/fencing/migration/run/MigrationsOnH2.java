package dev.fencing.migration.run;

import dev.fencing.driver.CheckConfig;
import dev.fencing.input.config.ConfigSources;
import dev.fencing.input.config.Setting;
import dev.fencing.input.config.Settings;
import dev.fencing.input.file.FileTree;
import dev.fencing.input.file.Location;
import dev.fencing.text.BootValues;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Tells whether a module certainly keeps its migrations away from H2. Many tests let Hibernate create their schema on
 * H2, because the migrations are written for the production database.
 */
final class MigrationsOnH2 {

    private final String tool;
    private final CheckConfig module;

    /** @param tool the prefix of the migration tool's settings, such as {@code flyway} */
    MigrationsOnH2(String tool, CheckConfig module) {
        this.tool = tool;
        this.module = module;
    }

    /**
     * Whether the tool is switched off wherever H2 is on the class path. No URL proves otherwise: without one, Boot
     * starts an embedded H2, and some tests replace it.
     */
    boolean areSwitchedOff(boolean isH2OnlyInTests) {
        Map<Path, Path> resources = new HashMap<>();
        module.project().resources().forEach(directory -> addFiles(directory.path(), resources));
        if (!isH2OnlyInTests && !isAlwaysOff(resources)) {
            return false;
        }
        // A test resource hides the application's resource of the same name.
        Path tests = module.project().folder().resolve("src/test");
        addFiles(tests.resolve("resources"), resources);
        return isAlwaysOff(resources) && files(tests).stream().noneMatch(this::maySwitchOn);
    }

    /** Whether the common settings switch it off, and those of each profile leave it so. */
    private boolean isAlwaysOff(Map<Path, Path> resources) {
        ConfigSources.Result config = ConfigSources.read(resources.values(), module.newLedger());
        return config.unreadable().isEmpty()
                && config.warnings().isEmpty()
                && config.documents().stream().anyMatch(each -> isCommon(each) && switchesOff(each))
                && config.configurations().stream().allMatch(this::switchesOff);
    }

    private static boolean isCommon(Map<String, Setting> document) {
        return document.keySet().stream().noneMatch(BootValues::activatesDocument)
                && document.values().stream()
                        .allMatch(each -> each.origin().file().name().startsWith("application."));
    }

    private boolean switchesOff(Map<String, Setting> settings) {
        Setting excluded = settings.get("spring.autoconfigure.exclude");
        if (excluded != null && excluded.value().toLowerCase(Locale.ROOT).contains("." + tool + "autoconfiguration")) {
            return true;
        }
        return Settings.of(tool, List.of(settings)).stream()
                .allMatch(each -> each.option("enabled")
                        .filter(enabled -> BootValues.isFalse(enabled.value().strip()))
                        .isPresent());
    }

    /**
     * A test can override the setting in an annotation or a file of its own, or run the tool itself. So any mention of
     * the tool counts, except in the application's settings, which have been read.
     */
    private boolean maySwitchOn(Path file) {
        if (String.valueOf(file.getFileName()).matches("application(?:-.+)?\\.(?:properties|ya?ml)|.+\\.sql")) {
            return false;
        }
        Pattern mention = Pattern.compile("(?i)" + tool + "(?!\\.enabled\\s*+=\\s*+false)");
        return module.newLedger()
                .load(file)
                .map(each -> mention.matcher(each.text()).find())
                .orElse(true);
    }

    private void addFiles(Path folder, Map<Path, Path> files) {
        files(folder).forEach(file -> files.put(folder.relativize(file), file));
    }

    private List<Path> files(Path folder) {
        return Files.isDirectory(folder) ? FileTree.of(new Location(folder, false), module.newLedger()) : List.of();
    }
}
