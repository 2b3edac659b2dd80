package dev.fencing.maven;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.maven.project.MavenProject;

/** Divides the default locations between nested modules, so that a file is checked once and build output never. */
final class ModulePlaces {

    private ModulePlaces() {}

    /**
     * Returns the default locations of a project without build output and the modules that check themselves.
     *
     * @param everywhere whether the goal also runs in modules whose POM does not name the plugin
     */
    static List<Path> of(MavenProject project, List<Path> places, List<MavenProject> modules, boolean everywhere) {
        if (project.getFile() == null) {
            return places;
        }
        Path folder = new ModulePom(project).folder();
        Set<Path> excluded = new HashSet<>();
        boolean inDefaultLocation = false;
        for (MavenProject module : modules) {
            ModulePom pom = new ModulePom(module);
            excluded.addAll(
                    List.of(pom.buildFolder(), pom.classes(), pom.folder().resolve("target")));
            if (!folder.startsWith(pom.folder())) {
                boolean checksItself = everywhere || module.getPlugin(ModulePom.PLUGIN) != null;
                excluded.add(checksItself ? pom.folder() : pom.folder().resolve("src/test"));
            }
            inDefaultLocation |= isInDefaultLocation(project, module);
        }
        Set<Path> result = new LinkedHashSet<>();
        places.forEach(place -> add(place, excluded, result));
        if (inDefaultLocation) {
            // The enclosing module leaves all of db/ to the module there, which may keep SQL in any folder.
            excluded.addAll(places);
            excluded.addAll(Stream.of("src/test", "pom.xml", "fencing-baseline.json")
                    .map(folder::resolve)
                    .toList());
            add(folder, excluded, result);
        }
        return List.copyOf(result);
    }

    private static boolean isInDefaultLocation(MavenProject inner, MavenProject outer) {
        return PomInputs.OTHER_PLACES.stream()
                .map(new ModulePom(outer).folder()::resolve)
                .anyMatch(new ModulePom(inner).folder()::startsWith);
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
