package dev.fencing.run.migration;

import dev.fencing.input.config.ConfigSources;
import dev.fencing.input.config.Setting;
import dev.fencing.input.file.FileTree;
import dev.fencing.input.file.Location;
import dev.fencing.input.file.Region;
import dev.fencing.input.file.ReportPath;
import dev.fencing.java.values.strings.BootValues;
import dev.fencing.run.config.CheckConfig;
import dev.fencing.sql.SqlFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Tells whether a module certainly keeps its migrations away from H2. Many tests let Hibernate create their schema on
 * H2, because the migrations are written for the production database.
 */
final class MigrationsOnH2 {

    private static final Pattern DEFAULT_SETTINGS =
            Pattern.compile("(?:config/)?application(?:-[^/]+)?\\.(?:properties|ya?ml)");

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
        Map<Path, Path> settings = new HashMap<>();
        module.project().resources().forEach(directory -> addSettings(directory.path(), settings));
        if (!isH2OnlyInTests && !isAlwaysOff(settings)) {
            return false;
        }
        Set<Path> read = new HashSet<>(settings.values());
        // A test resource hides the application's resource of the same name.
        Path sources = module.project().folder().resolve("src");
        addSettings(sources.resolve("test/resources"), settings);
        read.addAll(settings.values());
        return isAlwaysOff(settings)
                && files(sources).stream().filter(file -> !read.contains(file)).noneMatch(this::maySwitchOn);
    }

    /** Whether the common settings switch it off, and those of each profile leave it so. */
    private boolean isAlwaysOff(Map<Path, Path> settings) {
        ConfigSources.Result config = ConfigSources.read(settings.values(), module.newLedger());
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
        Setting enabled = settings.get("spring." + tool + ".enabled");
        if (enabled == null) {
            return false;
        }
        // Up to Boot 3.4, only "false" counts, into which YAML turns "no" and "off". A reference may be overridden.
        Region origin = enabled.origin();
        String literal = origin.file().extension().startsWith("y") ? "false|no|off" : "false";
        return Pattern.compile("(?i)(?:" + literal + ")\\b")
                .matcher(origin.file().text())
                .region(origin.start(), origin.end())
                .lookingAt();
    }

    /** Code can run the tool itself, and a test can override the setting in an annotation or a file of its own. */
    private boolean maySwitchOn(Path file) {
        // Migrations mention their tool in comments and placeholders.
        if (SqlFiles.hasSqlExtension(String.valueOf(file.getFileName()))) {
            return false;
        }
        Pattern mention = Pattern.compile("(?i)" + tool + "(?!\\.enabled\\s*+=\\s*+false)");
        return module.newLedger()
                .load(file)
                .map(each -> !each.text().contains("databaseChangeLog")
                        && mention.matcher(each.text()).find())
                .orElse(true);
    }

    /** Adds the files that Boot loads without being told to. */
    private void addSettings(Path resources, Map<Path, Path> settings) {
        files(resources).stream()
                .filter(file ->
                        DEFAULT_SETTINGS.matcher(ReportPath.of(resources, file)).matches())
                .forEach(file -> settings.put(resources.relativize(file), file));
    }

    private List<Path> files(Path folder) {
        return Files.isDirectory(folder) ? FileTree.of(new Location(folder, false), module.newLedger()) : List.of();
    }
}
