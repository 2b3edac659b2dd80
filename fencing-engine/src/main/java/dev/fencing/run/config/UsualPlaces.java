package dev.fencing.run.config;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Divides the default locations between nested modules, so that a file is checked once and build output never. */
public final class UsualPlaces {

    /** The usual places for scripts, deployment files and code in other languages. */
    public static final List<String> OTHER = List.of(
            "src/main/kotlin",
            "src/main/groovy",
            "src/main/scala",
            "src/main/sql",
            "src/main/db",
            "src/main/webapp/WEB-INF",
            "db",
            "database",
            "sql",
            "scripts",
            "deploy",
            "docker",
            "helm",
            "k8s",
            ".github/workflows",
            ".gitlab-ci.yml",
            "Makefile",
            "Dockerfile",
            "compose.yaml",
            "docker-compose.yml");

    /** What a module inside such a place keeps there besides its SQL. */
    private static final List<String> NOT_INPUT =
            List.of("src/test", "pom.xml", "build.gradle", "build.gradle.kts", "fencing-baseline.json");

    /**
     * A module of the build.
     *
     * @param output the folders that its build writes
     * @param checksItself whether a run reads its default locations
     */
    public record ModuleFolder(Path folder, List<Path> output, boolean checksItself) {}

    private UsualPlaces() {}

    /** Returns the places of the module in this folder, without build output and the modules that check themselves. */
    public static List<Path> of(Path folder, List<Path> places, List<ModuleFolder> modules) {
        Set<Path> excluded = new HashSet<>();
        boolean inDefaultLocation = false;
        for (ModuleFolder module : modules) {
            excluded.addAll(module.output());
            if (!folder.startsWith(module.folder())) {
                excluded.add(
                        module.checksItself()
                                ? module.folder()
                                : module.folder().resolve("src/test"));
            }
            inDefaultLocation |= OTHER.stream().map(module.folder()::resolve).anyMatch(folder::startsWith);
        }
        Set<Path> result = new LinkedHashSet<>();
        places.forEach(place -> add(place, excluded, result));
        if (inDefaultLocation) {
            // The enclosing module leaves all of db/ to the module there, which may keep SQL in any folder.
            excluded.addAll(places);
            excluded.addAll(NOT_INPUT.stream().map(folder::resolve).toList());
            add(folder, excluded, result);
        }
        return List.copyOf(result);
    }

    /** Adds a location, split into its entries if something inside it is excluded. */
    private static void add(Path place, Set<Path> excluded, Set<Path> result) {
        if (excluded.contains(place)) {
            return;
        }
        if (!Files.isDirectory(place) || excluded.stream().noneMatch(each -> each.startsWith(place))) {
            result.add(place);
            return;
        }
        try (Stream<Path> entries = Files.list(place)) {
            entries.filter(entry -> !entry.endsWith("node_modules") && !entry.endsWith(".git"))
                    .sorted()
                    .forEach(entry -> add(entry, excluded, result));
        } catch (IOException e) {
            // The directory walk reports the folder as unreadable.
            result.add(place);
        }
    }
}
