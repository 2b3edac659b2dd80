package dev.fencing.input.config;

import dev.fencing.input.file.FileTree;
import dev.fencing.input.file.Glob;
import dev.fencing.input.file.IncludedFiles;
import dev.fencing.input.file.InputLedger;
import dev.fencing.input.file.Location;
import dev.fencing.input.file.ReportPath;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the files in the locations that a setting such as {@code flyway.locations} lists, and reports the locations
 * that do not exist.
 */
public final class ConfiguredLocations {

    /**
     * Matches a variable that follows a folder name in a path, as in <code>db/${database}/schema.sql</code>. Its value
     * is unknown, so it is replaced by the wildcard {@code *} and all matching scripts are read.
     */
    private static final Pattern VARIABLE_IN_FOLDER = Pattern.compile("(?<=\\w/)\\$\\{[^{}]*+}");

    private ConfiguredLocations() {}

    /** Returns the SQL scripts that Spring Boot runs at startup, as listed in the {@code spring.sql.init} settings. */
    public static List<Path> initScripts(List<Map<String, Setting>> documents, InputLedger ledger) {
        return Settings.of("sql.init", ledger.project().exists() ? documents : List.of()).stream()
                .flatMap(settings ->
                        Stream.of("schemaLocations", "dataLocations").flatMap(name -> settings.option(name).stream()))
                .map(setting -> setting.withValue(
                        VARIABLE_IN_FOLDER.matcher(setting.withDefaults()).replaceAll("*")))
                .flatMap(setting -> files(setting, ledger).stream())
                .toList();
    }

    /**
     * Returns the files in the locations that a setting lists. Wildcards are expanded, and Spring Boot's
     * {@code {vendor}} placeholder is treated as {@code *}, so that it matches the folder of every database.
     */
    public static List<Path> files(Setting setting, InputLedger ledger) {
        List<Path> files = new ArrayList<>();
        List<String> missing = new ArrayList<>();
        for (String item : setting.items()) {
            String wildcards = pattern(item).substring(base(item).length()).replaceFirst("/$", "");
            Glob below = new Glob(wildcards.isEmpty() ? "**" : wildcards + "/**");
            List<Path> found = folders(item, ledger);
            if (found.isEmpty() && !item.startsWith("optional:")) {
                missing.add(item);
            }
            for (Path folder : found) {
                FileTree.of(new Location(folder, true), ledger).stream()
                        .filter(file -> below.matches(ReportPath.of(folder, file) + "/"))
                        .forEach(files::add);
            }
        }
        if (!missing.isEmpty()) {
            setting.recordMissing("The configured location " + String.join(", ", missing), ledger);
        }
        return files;
    }

    /**
     * Returns the existing files and folders that a location refers to, ignoring the part from its first wildcard on:
     * {@code classpath:db/{vendor}} gives the folder {@code db}.
     */
    public static List<Path> folders(String location, InputLedger ledger) {
        IncludedFiles resolver = new IncludedFiles(ledger, ledger.project().sourceRoots());
        String base = base(location);
        List<Path> found = resolver.configured(base);
        // A class path location may be written as a package name: db.migration for db/migration.
        return found.isEmpty() && !base.contains("/") ? resolver.configured(base.replace('.', '/')) : found;
    }

    private static String pattern(String location) {
        return location.replace("{vendor}", "*").replace("classpath*:", "classpath:");
    }

    private static String base(String location) {
        return pattern(location).replaceFirst("[^/:]*[*?].*", "");
    }
}
