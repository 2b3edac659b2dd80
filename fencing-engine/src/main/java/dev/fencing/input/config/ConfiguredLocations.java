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
import java.util.stream.Stream;

/**
 * Finds the files in the locations that a setting such as {@code flyway.locations} lists, and reports the locations
 * that do not exist.
 */
public final class ConfiguredLocations {

    private ConfiguredLocations() {}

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
                        .filter(file -> below.matches(ReportPath.of(folder, file)))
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
        List<Path> roots = ledger.project().sourceRoots();
        // The command line is given a folder such as src/main, and the packages begin further down.
        Stream<Path> nested = ledger.project().resources().stream()
                .map(directory -> directory.path().resolveSibling("java"))
                .filter(java -> roots.stream().anyMatch(java::startsWith));
        IncludedFiles resolver = new IncludedFiles(
                ledger, Stream.concat(roots.stream(), nested).distinct().toList());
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
