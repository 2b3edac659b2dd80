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
import java.util.stream.Stream;

/** Finds the files in the locations that a setting lists, and reports the locations that do not exist. */
public final class ConfiguredLocations {

    private ConfiguredLocations() {}

    /** Returns the scripts that Spring Boot runs at startup. */
    public static List<Path> initScripts(List<Map<String, Setting>> documents, InputLedger ledger) {
        return Settings.of("sql.init", ledger.project().exists() ? documents : List.of()).stream()
                .flatMap(settings ->
                        Stream.of("schemaLocations", "dataLocations").flatMap(name -> settings.option(name).stream()))
                .flatMap(setting -> files(setting, ledger).stream())
                .toList();
    }

    /** Returns the files. Wildcards are followed, and Spring Boot's {@code {vendor}} matches every database. */
    public static List<Path> files(Setting setting, InputLedger ledger) {
        IncludedFiles resolver = new IncludedFiles(ledger, ledger.project().sourceRoots());
        List<Path> files = new ArrayList<>();
        List<String> missing = new ArrayList<>();
        for (String item : setting.items()) {
            String location = item.replace("{vendor}", "*").replace("classpath*:", "classpath:");
            String base = location.replaceFirst("[^/:]*[*?].*", "");
            String wildcards = location.substring(base.length()).replaceFirst("/$", "");
            Glob below = new Glob(wildcards.isEmpty() ? "**" : wildcards + "/**");
            List<Path> found = resolver.configured(base);
            if (found.isEmpty() && !base.contains("/")) {
                // A class path location may be written as a package name.
                found = resolver.configured(base.replace('.', '/'));
            }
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
}
