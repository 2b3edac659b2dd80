package dev.fencing.maven;

import dev.fencing.run.config.UsualPlaces;
import dev.fencing.run.config.UsualPlaces.ModuleFolder;
import java.nio.file.Path;
import java.util.List;
import org.apache.maven.project.MavenProject;

/** Describes the modules of a Maven build to {@link UsualPlaces}. */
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
        return UsualPlaces.of(
                new ModulePom(project).folder(),
                places,
                modules.stream().map(module -> folder(module, everywhere)).toList());
    }

    private static ModuleFolder folder(MavenProject module, boolean everywhere) {
        ModulePom pom = new ModulePom(module);
        return new ModuleFolder(
                pom.folder(),
                List.of(pom.buildFolder(), pom.classes(), pom.folder().resolve("target")),
                everywhere || module.getPlugin(ModulePom.PLUGIN) != null);
    }
}
